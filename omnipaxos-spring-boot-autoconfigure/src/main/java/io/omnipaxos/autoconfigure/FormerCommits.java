package io.omnipaxos.autoconfigure;

import javax.sql.DataSource;

import org.springframework.beans.factory.config.BeanPostProcessor;

import io.omnipaxos.storage.internal.jdbc.LastCommits;

/**
 * Finds the last commits of a killed process in each H2 file, as it may have had the logs
 * under other settings. Migrations and JPA connect before {@link FormerStorages} refuses
 * a start, and H2 then discards the commits that it has not found.
 */
final class FormerCommits implements BeanPostProcessor {

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		if (bean instanceof DataSource dataSource) {
			LastCommits.findLastCommitsOnly(dataSource);
		}
		return bean;
	}

}
