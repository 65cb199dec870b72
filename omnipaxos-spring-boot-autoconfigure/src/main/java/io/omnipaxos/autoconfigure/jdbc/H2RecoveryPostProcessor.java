package io.omnipaxos.autoconfigure.jdbc;

import java.util.List;

import javax.sql.DataSource;

import io.omnipaxos.storage.internal.jdbc.LastCommits;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Finds the last commits of a killed process in the database of the logs, before anything
 * connects to it, including migrations and the application's own beans.
 */
class H2RecoveryPostProcessor implements BeanPostProcessor {

	private final ListableBeanFactory beans;

	H2RecoveryPostProcessor(ListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		if (bean instanceof DataSource dataSource) {
			List<String> qualified = OnLogDataSourceCondition.OnQualifiedDataSource.namesIn(this.beans);
			if (qualified.isEmpty() && this.beans.getBeanNamesForType(DataSource.class, true, false).length > 1) {
				LastCommits.findLastCommitsOfCandidate(dataSource);
			}
			else if (qualified.isEmpty() || qualified.contains(beanName)) {
				LastCommits.findLastCommits(dataSource);
			}
		}
		return bean;
	}

}
