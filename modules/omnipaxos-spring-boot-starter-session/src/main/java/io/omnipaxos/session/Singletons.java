package io.omnipaxos.session;

import java.io.InvalidObjectException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;

/** The singleton beans that session attributes may refer to. Thread-safe. */
final class Singletons {

	private final ConfigurableBeanFactory beans;

	private final Map<Object, String> names = Collections.synchronizedMap(new IdentityHashMap<>());

	Singletons(ConfigurableBeanFactory beans) {
		this.beans = beans;
	}

	@Nullable ClassLoader classLoader() {
		return this.beans.getBeanClassLoader();
	}

	/** Returns {@code null} if the object is not a singleton bean. */
	@Nullable String nameOf(Object object) {
		String name = this.names.get(object);
		if (name == null) {
			name = Stream.of(this.beans.getSingletonNames()).filter((any) -> is(any, object)).findFirst().orElse(null);
			if (name != null) {
				this.names.put(object, name);
			}
		}
		return name;
	}

	/** Scoped proxies and repositories are the products of factory beans. */
	@SuppressWarnings("ReferenceEquality")
	private boolean is(String name, Object object) {
		Object singleton = this.beans.getSingleton(name);
		if (singleton instanceof FactoryBean<?> factory) {
			Class<?> type = factory.getObjectType();
			return factory.isSingleton() && type != null && type.isInstance(object)
					&& this.beans.getBean(name) == object;
		}
		return singleton == object;
	}

	Object named(String name) throws InvalidObjectException {
		if (!this.beans.containsBean(name) || !this.beans.isSingleton(name)) {
			throw new InvalidObjectException("This application has no singleton bean '%s'".formatted(name));
		}
		return this.beans.getBean(name);
	}

}
