package io.omnipaxos.spring.internal.jdbc;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

import static org.assertj.core.api.Assertions.assertThat;

class HikariStepPoolTests {

	private final HikariDataSource pool = new HikariDataSource();

	private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();

	@Test
	void theOnlyPoolIsObservedAlthoughItHasAWrapper() {
		this.beans.registerSingleton("pool", this.pool);
		this.beans.registerSingleton("wrapper", new TransactionAwareDataSourceProxy(this.pool));

		assertThat(HikariStepPool.of(this.pool, 7, this.beans)).isPresent();
	}

	@Test
	void oneOfTwoPoolsIsNotObserved() {
		this.beans.registerSingleton("pool", this.pool);
		this.beans.registerSingleton("warehouse", new HikariDataSource());

		assertThat(HikariStepPool.of(this.pool, 7, this.beans)).isEmpty();
	}

	@Test
	void theSearchForAnotherPoolCreatesNoBean() {
		this.beans.registerBeanDefinition("lazy", new RootBeanDefinition(DataSource.class, HikariDataSource::new));

		HikariStepPool.of(this.pool, 7, this.beans);

		assertThat(this.beans.containsSingleton("lazy")).isFalse();
	}

}
