package io.omnipaxos.autoconfigure;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.http.Discovery;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.web.server.WebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;

/**
 * Creates the beans that check the settings, just before the web server starts.
 * Otherwise, Tomcat would create them for its servlets, and report a wrong setting as its
 * own failure, with a chain of beans and warnings of leaked threads.
 */
final class CheckBeforeWebServer implements WebServerFactoryCustomizer<WebServerFactory> {

	/** The types that the parts of a node are made from. */
	private static final List<Class<?>> INGREDIENTS = List.of(OmniPaxosConfig.class, StorageFactory.class,
			Transport.class, Discovery.class, DataSource.class);

	/** These configurations make their beans from settings alone. */
	private static final Pattern FROM_SETTINGS = Pattern.compile(
			"io\\.omnipaxos\\..*AutoConfiguration.*|org\\.springframework\\.boot\\.jdbc\\..*\\.DataSourceConfiguration.*");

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
		// A bean of the application may need the server, as a data source from JNDI does.
		if (INGREDIENTS.stream().flatMap(this::namesOf).allMatch(this::isMadeFromSettings)) {
			namesOf(NodeParts.class).forEach(this.beans::getBean);
		}
	}

	private Stream<String> namesOf(Class<?> type) {
		return Stream.of(this.beans.getBeanNamesForType(type, true, false));
	}

	private boolean isMadeFromSettings(String name) {
		return this.beans.containsBeanDefinition(name)
				&& FROM_SETTINGS.matcher(String.valueOf(this.beans.getBeanDefinition(name).getFactoryBeanName()))
					.matches();
	}

}
