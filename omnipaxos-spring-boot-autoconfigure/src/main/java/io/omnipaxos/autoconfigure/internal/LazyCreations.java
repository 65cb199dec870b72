package io.omnipaxos.autoconfigure.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;

/**
 * Knows which threads are creating a singleton. A lazy bean is often created by a
 * request, but its listeners outlive that. Thread-safe.
 */
final class LazyCreations implements InstantiationAwareBeanPostProcessor {

	private final ConfigurableListableBeanFactory beans;

	private final Map<String, Thread> creators = new ConcurrentHashMap<>();

	LazyCreations(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
		if (this.beans.containsBeanDefinition(name) && this.beans.getMergedBeanDefinition(name).isSingleton()) {
			this.creators.put(name, Thread.currentThread());
		}
		return null;
	}

	boolean includeCaller() {
		// No callback tells of a creation that has failed.
		this.creators.keySet().removeIf((name) -> !this.beans.isCurrentlyInCreation(name));
		return this.creators.containsValue(Thread.currentThread());
	}

}
