package io.omnipaxos.cache;

import java.util.Map;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
class SecondLevelCachesTests {

	@Test
	void cacheThatHibernateFindsWithoutASettingGetsAWarning(CapturedOutput output) {
		start(Map.of());
		assertThat(output).contains("Hibernate's second-level cache for [countries]");
	}

	@Test
	void cacheThatIsTurnedOffGetsNone(CapturedOutput output) {
		start(Map.of("hibernate.cache.use_second_level_cache", false));
		assertThat(output).doesNotContain("Hibernate's second-level cache");
	}

	private static void start(Map<String, ?> settings) {
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(new DriverManagerDataSource("jdbc:h2:mem:"));
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.setManagedTypes(PersistenceManagedTypes.of(Country.class.getName()));
		factory.setJpaPropertyMap(settings);
		new ApplicationContextRunner().withUserConfiguration(Shop.class)
			.withBean(LocalContainerEntityManagerFactoryBean.class, () -> factory)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Entity(name = "country")
	@Cache(region = "countries", usage = CacheConcurrencyStrategy.READ_WRITE)
	static class Country {

		@Id
		long id;

	}

}
