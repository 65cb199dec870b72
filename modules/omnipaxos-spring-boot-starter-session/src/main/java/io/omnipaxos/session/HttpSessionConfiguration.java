package io.omnipaxos.session;

import java.util.List;
import java.util.stream.Stream;

import jakarta.servlet.http.HttpSessionListener;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.web.servlet.ServletListenerRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.session.config.annotation.web.http.SpringHttpSessionConfiguration;
import org.springframework.session.events.AbstractSessionEvent;
import org.springframework.session.web.http.SessionEventHttpSessionListenerAdapter;

/**
 * Spring Session's configuration, with two differences for {@link HttpSessionListener}s.
 * Those in a registration bean are called, too. And they see one end of a session, even
 * if logins have changed its ID.
 */
@Configuration(proxyBeanMethods = false)
class HttpSessionConfiguration extends SpringHttpSessionConfiguration {

	private final ListableBeanFactory beans;

	HttpSessionConfiguration(ListableBeanFactory beans) {
		this.beans = beans;
	}

	@Bean
	@Override
	public SessionEventHttpSessionListenerAdapter sessionEventHttpSessionListenerAdapter() {
		return new SessionEventHttpSessionListenerAdapter(listeners()) {

			@Override
			public void onApplicationEvent(AbstractSessionEvent event) {
				if (event.getSource() != SessionEvents.EARLIER_ID) {
					super.onApplicationEvent(event);
				}
			}

		};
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
