package io.omnipaxos.session;

import java.util.List;
import java.util.stream.Stream;

import jakarta.servlet.ServletContext;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.web.servlet.ServletListenerRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.session.config.annotation.web.http.SpringHttpSessionConfiguration;
import org.springframework.session.events.AbstractSessionEvent;
import org.springframework.session.events.SessionCreatedEvent;
import org.springframework.session.events.SessionDestroyedEvent;
import org.springframework.session.web.http.SessionEventHttpSessionListenerAdapter;

/**
 * Spring Session's configuration, with three differences for
 * {@link HttpSessionListener}s. Those in a registration bean are called, too. They see
 * one end of a session, even if logins have changed its ID. And they get a
 * {@link ListenerSession}.
 */
@Configuration(proxyBeanMethods = false)
class HttpSessionConfiguration extends SpringHttpSessionConfiguration {

	private final ListableBeanFactory beans;

	HttpSessionConfiguration(ListableBeanFactory beans) {
		this.beans = beans;
	}

	@Bean
	@Override
	@SuppressWarnings("ReferenceEquality")
	public SessionEventHttpSessionListenerAdapter sessionEventHttpSessionListenerAdapter() {
		List<HttpSessionListener> listeners = listeners();
		return new SessionEventHttpSessionListenerAdapter(listeners) {

			@Override
			public void onApplicationEvent(AbstractSessionEvent event) {
				if (!listeners.isEmpty() && event.getSource() != SessionEvents.EARLIER_ID) {
					call(listeners, event);
				}
			}

		};
	}

	private void call(List<HttpSessionListener> listeners, AbstractSessionEvent event) {
		ListenerSession session = new ListenerSession(event.getSession(),
				this.beans.getBean(ClusterSessionRepository.class), this.beans.getBean(ServletContext.class));
		HttpSessionEvent servletEvent = new HttpSessionEvent(session);
		if (event instanceof SessionDestroyedEvent) {
			listeners.forEach((listener) -> listener.sessionDestroyed(servletEvent));
		}
		else if (event instanceof SessionCreatedEvent) {
			try {
				listeners.forEach((listener) -> listener.sessionCreated(servletEvent));
			}
			finally {
				session.keep();
			}
		}
	}

	private List<HttpSessionListener> listeners() {
		Stream<Object> registered = this.beans.getBeanProvider(ServletListenerRegistrationBean.class)
			.orderedStream()
			.filter((registration) -> registration.isEnabled())
			.map((registration) -> registration.getListener());
		return Stream.concat(this.beans.getBeanProvider(HttpSessionListener.class).orderedStream(), registered)
			.filter(HttpSessionListener.class::isInstance)
			.map(HttpSessionListener.class::cast)
			.distinct()
			.toList();
	}

}
