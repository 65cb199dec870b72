package io.omnipaxos.cache;

import java.util.List;
import java.util.stream.Stream;

import jakarta.persistence.EntityManagerFactory;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Asks Hibernate what it caches, because it uses a provider that it finds without any
 * setting.
 */
final class SecondLevelCaches {

	private SecondLevelCaches() {
	}

	/** Returns the names of the regions. It creates no lazy bean. */
	static List<String> regions(ConfigurableListableBeanFactory beans) {
		return Stream.of(beans.getBeanNamesForType(EntityManagerFactory.class, false, false))
			.filter(beans::containsSingleton)
			.map(beans::getBean)
			.filter(SessionFactory.class::isInstance)
			.map((factory) -> ((SessionFactory) factory).unwrap(SessionFactoryImplementor.class))
			.filter((factory) -> factory.getSessionFactoryOptions().isSecondLevelCacheEnabled())
			.flatMap((factory) -> factory.getCache().getCacheRegionNames().stream())
			.sorted()
			.toList();
	}

}
