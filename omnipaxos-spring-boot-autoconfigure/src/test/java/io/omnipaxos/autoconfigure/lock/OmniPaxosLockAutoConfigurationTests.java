package io.omnipaxos.autoconfigure.lock;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint;
import io.omnipaxos.autoconfigure.actuate.OperationAnswer;
import io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.spring.internal.integration.ClusterMetadataStore;
import io.omnipaxos.spring.internal.integration.LeaderEvents;
import io.omnipaxos.spring.internal.shedlock.ClusterLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.OverridingClassLoader;
import org.springframework.integration.context.IntegrationContextUtils;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.metadata.SimpleMetadataStore;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.annotation.SchedulingConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

@ExtendWith(OutputCaptureExtension.class)
class OmniPaxosLockAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosLogAutoConfiguration.class,
				OmniPaxosLockAutoConfiguration.class, OmniPaxosLeaderAutoConfiguration.class))
		.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1");

	@Test
	void aNodeWithoutUsersOfLocksHasNoLogForThem() {
		this.contextRunner.run((context) -> {
			assertThat(context).hasNotFailed().hasSingleBean(ClusterLocks.class).hasSingleBean(LockProvider.class);
			assertThat(logs(context)).isZero();
			assertThatExceptionOfType(BeanCreationException.class).isThrownBy(() -> context.getBean(ClusterLocks.class))
				.withMessageContaining("requested after the node was started");
		});
	}

	@Test
	void aBeanThatWantsLocksBringsTheirLog() {
		this.contextRunner.withUserConfiguration(Export.class).run((context) -> {
			assertThat(context.getBean(Export.class).locks.lock("export").join().isHeld()).isTrue();
			assertThat(logs(context)).isEqualTo(1);
		});
	}

	/** For example, after a release was reverted. */
	@Test
	void anApplicationWithoutLocksIsNotAskedToNameTheirLog(CapturedOutput output, @TempDir Path directory) {
		ApplicationContextRunner stored = this.contextRunner
			.withConfiguration(AutoConfigurations.of(OmniPaxosFileStorageAutoConfiguration.class))
			.withPropertyValues("omnipaxos.storage.type=file", "omnipaxos.storage.file.path=" + directory);
		stored.withUserConfiguration(Export.class)
			.run((context) -> context.getBean(Export.class).locks.lock("export").join());

		stored.run((context) -> assertThat(logs(context)).isZero());
		assertThat(output).contains("This node has no log").doesNotContain("no type of the application has this name");
	}

	/** There is no bean for it, and its health may need exactly that. */
	@Test
	void operatorsReachTheStateOfTheLocks() {
		this.contextRunner.withUserConfiguration(Export.class).run((context) -> {
			context.getBean(Export.class).locks.lock("export").join();
			OmniPaxosEndpoint endpoint = new OmniPaxosEndpoint(context.getBean(OmniPaxosNode.class),
					Duration.ofMillis(10));

			assertThat(
					endpoint.operate(SecurityContext.NONE, "omnipaxos.locks", "reset-time", null, null, null).getBody())
				.isEqualTo(new OperationAnswer("Commands of omnipaxos.locks now get the time of the clocks", null));
		});
	}

	@Test
	void anApplicationThatMakesItsBeansLateHasTheLogFromTheStart() {
		this.contextRunner.withPropertyValues("spring.main.lazy-initialization=true")
			.run((context) -> assertThat(context.getBean(ClusterLocks.class).lock("late").join().isHeld()).isTrue());
	}

	@Test
	void jobsOfShedLockAreLockedWithoutFurtherSettings() {
		this.contextRunner.withUserConfiguration(Jobs.class).run((context) -> {
			Jobs jobs = context.getBean(Jobs.class);
			jobs.report();
			jobs.report();
			assertThat(jobs.runs()).as("the second within lockAtLeastFor").isEqualTo(1);
		});
	}

	@Test
	void aMethodForTheLeaderBringsTheLogToo() {
		this.contextRunner.withUserConfiguration(Billing.class).run((context) -> {
			assertThat(logs(context)).isEqualTo(1);
			await().until(() -> context.getBean(Billing.class).bill().isPresent());
		});
	}

	@Test
	void methodsOfAChildWithoutAutoConfigurationAreRefused() {
		this.contextRunner.withUserConfiguration(Billing.class).run((root) -> configuredChildOf(root).run((parent) -> {
			new ApplicationContextRunner().withParent(parent)
				.withBean("monthly", Billing.class)
				.run((child) -> assertThat(child).getFailure()
					.hasMessageContainingAll("Billing.bill would run on every node", "'monthly'"));
		}));
	}

	@Test
	void aChildWithAClassThatCannotBeReadStarts(CapturedOutput output) throws ClassNotFoundException {
		Class<?> unreadable = classWithoutItsLibrary();
		this.contextRunner.run((parent) -> {
			try (GenericApplicationContext child = new GenericApplicationContext(parent)) {
				child.registerBean(unreadable, (bean) -> bean.setLazyInit(true));
				child.refresh();
			}
			assertThat(output).contains("Can't tell whether the child context");
		});
	}

	@Test
	void anApplicationThatIsNoNodeMayRemoveAnUnreadableBean() throws ClassNotFoundException {
		RootBeanDefinition optional = new RootBeanDefinition(classWithoutItsLibrary());
		BeanFactoryPostProcessor remover = (beans) -> ((BeanDefinitionRegistry) beans).removeBeanDefinition("optional");
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(OmniPaxosLeaderAutoConfiguration.class))
			.withUserConfiguration(SchedulingConfiguration.class)
			.withInitializer(
					(context) -> ((BeanDefinitionRegistry) context).registerBeanDefinition("optional", optional))
			.withBean(BeanFactoryPostProcessor.class, () -> remover)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	private Class<?> classWithoutItsLibrary() throws ClassNotFoundException {
		ClassLoader withoutLocks = new OverridingClassLoader(getClass().getClassLoader()) {

			@Override
			protected Class<?> loadClassForOverriding(String name) throws ClassNotFoundException {
				if (name.equals(ClusterLocks.class.getName())) {
					throw new ClassNotFoundException(name);
				}
				return super.loadClassForOverriding(name);
			}

		};
		return withoutLocks.loadClass(Unused.class.getName());
	}

	/** Otherwise, its endpoints would start on every node. */
	@Test
	void aChildInformsSpringIntegrationItself() {
		this.contextRunner
			.run((parent) -> configuredChildOf(parent).run((child) -> assertThat(child.getBean(LeaderEvents.class))
				.isNotSameAs(parent.getBean(LeaderEvents.class))));
	}

	private static ApplicationContextRunner configuredChildOf(ApplicationContext parent) {
		return new ApplicationContextRunner().withParent(parent)
			.withConfiguration(AutoConfigurations.of(OmniPaxosLeaderAutoConfiguration.class));
	}

	@Test
	void whatTheApplicationHasItselfIsLeftAlone() {
		LockProvider provider = (configuration) -> Optional.empty();
		MetadataStore store = new SimpleMetadataStore();
		this.contextRunner.withBean("own", LockProvider.class, () -> provider)
			.withBean("ownStore", MetadataStore.class, () -> store)
			.run((context) -> {
				assertThat(context).getBean(LockProvider.class).isSameAs(provider);
				assertThat(context).getBean(MetadataStore.class).isSameAs(store);
			});
	}

	@Test
	void worksWithoutTheOtherLibraries() {
		this.contextRunner.withClassLoader(new FilteredClassLoader(LockProvider.class, LockRegistry.class))
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(ClusterLocks.class)
				.doesNotHaveBean(ClusterLockProvider.class));
	}

	@Test
	void springIntegrationFindsItsMetadataStore() {
		this.contextRunner.withUserConfiguration(Feed.class).run((context) -> {
			assertThat(context.getBean(Feed.class).store).isInstanceOf(ClusterMetadataStore.class);
			context.getBean(Feed.class).store.put("last", "1");
			assertThat(context.getBean(Feed.class).store.get("last")).isEqualTo("1");
		});
	}

	private static int logs(ApplicationContext context) {
		return context.getBean(OmniPaxosNode.class).logs().stream().map(ReplicatedLog::name).toList().size();
	}

	@Configuration(proxyBeanMethods = false)
	static class Billing {

		@OnLeader
		Optional<String> bill() {
			return Optional.of("billed");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Export {

		private final ClusterLocks locks;

		Export(ClusterLocks locks) {
			this.locks = locks;
		}

	}

	static class Unused {

		void use(ClusterLocks locks) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Feed {

		private final MetadataStore store;

		Feed(BeanFactory beans) {
			this.store = IntegrationContextUtils.getMetadataStore(beans);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableSchedulerLock(defaultLockAtMostFor = "PT10M")
	static class Jobs {

		private final AtomicInteger runs = new AtomicInteger();

		@SchedulerLock(name = "report", lockAtLeastFor = "PT1M")
		public void report() {
			this.runs.incrementAndGet();
		}

		public int runs() {
			return this.runs.get();
		}

	}

}
