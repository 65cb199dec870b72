package io.omnipaxos.autoconfigure.actuate;

import java.util.stream.Stream;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * Removes the {@link OmniPaxosEndpointWebExtension} if the application extends the
 * endpoint itself, because Spring Boot allows only one extension. A condition would
 * overlook an extension that a later auto-configuration adds.
 */
final class WebExtensionBackOff implements BeanFactoryPostProcessor {

	static final String OWN_EXTENSION = "omniPaxosEndpointWebExtension";

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		if (beans instanceof BeanDefinitionRegistry registry && registry.containsBeanDefinition(OWN_EXTENSION)
				&& Stream.of(beans.getBeanNamesForType(Object.class, true, false))
					.anyMatch((name) -> !name.equals(OWN_EXTENSION) && extendsEndpoint(beans, name))) {
			registry.removeBeanDefinition(OWN_EXTENSION);
		}
	}

	private static boolean extendsEndpoint(ConfigurableListableBeanFactory beans, String name) {
		EndpointWebExtension extension = beans.findAnnotationOnBean(name, EndpointWebExtension.class, false);
		return extension != null && OmniPaxosEndpoint.class.isAssignableFrom(extension.endpoint());
	}

}
