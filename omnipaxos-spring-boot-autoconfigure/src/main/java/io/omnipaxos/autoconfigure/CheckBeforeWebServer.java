package io.omnipaxos.autoconfigure;

import java.util.stream.Stream;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.web.server.WebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;

/**
 * Binds the settings just before the web server starts. Otherwise, Tomcat would bind some
 * for its servlets, and report a wrong one as its own failure, with a chain of beans and
 * warnings of leaked threads.
 */
final class CheckBeforeWebServer implements WebServerFactoryCustomizer<WebServerFactory> {

	private final ConfigurableListableBeanFactory beans;

	CheckBeforeWebServer(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public void customize(WebServerFactory factory) {
		// The name of a bean for properties is their prefix, and then their class.
		Stream.of(this.beans.getBeanDefinitionNames())
			.filter((name) -> name.startsWith("omnipaxos") && name.contains("-io.omnipaxos."))
			.forEach(this.beans::getBean);
	}

}
