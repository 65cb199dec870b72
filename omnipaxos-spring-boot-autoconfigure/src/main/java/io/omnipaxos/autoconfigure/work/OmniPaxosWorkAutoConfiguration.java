package io.omnipaxos.autoconfigure.work;

import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

import io.micrometer.observation.ObservationRegistry;
import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.LateLogs;
import io.omnipaxos.autoconfigure.lock.OmniPaxosLockAutoConfiguration;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.internal.work.DurableListeners;
import io.omnipaxos.spring.internal.work.DurableMethods;
import io.omnipaxos.spring.internal.work.ObservedSteps;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.StepTracing;
import io.omnipaxos.work.WorkRunner;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.thread.Threading;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for methods with
 * {@link Durable @Durable}. The node only has a log for them if there are any, or a bean
 * requires {@link DurableWork}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = { OmniPaxosAutoConfiguration.class, OmniPaxosLockAutoConfiguration.class })
@ConditionalOnClass(WorkRunner.class)
@ConditionalOnBean(OmniPaxosNode.class)
@EnableConfigurationProperties(OmniPaxosWorkProperties.class)
public final class OmniPaxosWorkAutoConfiguration {

	/** For tests that control the time. */
	private static final String CLOCK = "omniPaxosClock";

	private static final String MAPPER = "omniPaxosJsonMapper";

	@Bean
	@Lazy
	@ConditionalOnMissingBean
	WorkRunner omniPaxosWorkRunner(OmniPaxosNode node, ClusterLocks locks, BeanFactory beans, Environment environment,
			OmniPaxosWorkProperties properties) {
		LateLogs.add(node, WorkRunner.log(), "DurableWork");
		WorkRunner runner = beans.containsBean(CLOCK)
				? new WorkRunner(node, locks, beans.getBean(CLOCK, InstantSource.class)) : new WorkRunner(node, locks);
		runner.trace(tracing(beans, properties.mdc()));
		runner.jobOptions(properties.jobs().attempts(), properties.jobs().timeout(), properties.attempts(),
				properties.timeouts());
		runner.runWorkflows(properties.run());
		if (Binder.get(environment).bind("omnipaxos.work.concurrency", Integer.class).isBound()) {
			runner.concurrency(properties.concurrency());
		}
		runner.limits(properties.atOnce(), properties.perSecond(), properties.perKey());
		properties.applyRetentionTo(runner, environment);
		runner.virtualThreads(Threading.VIRTUAL.isActive(environment));
		runner.reuseThreads(properties.reuseThreads());
		if (beans.containsBean(MAPPER)) {
			runner.mapper(beans.getBean(MAPPER, JsonMapper.class));
		}
		return runner;
	}

	private static StepTracing tracing(BeanFactory beans, List<String> mdc) {
		StepTracing observed = new ObservedSteps(
				beans.getBeanProvider(ObservationRegistry.class).getIfAvailable(() -> ObservationRegistry.NOOP));
		return new CompositeStepTracing(SingletonSupplier.of(() -> Stream
			.concat(Stream.of(observed, new MdcSteps(mdc)), beans.getBeanProvider(StepTracing.class).orderedStream())
			.distinct()
			.toList()));
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean
	DurableWork omniPaxosWork(WorkRunner runner) {
		return runner.work();
	}

	@Bean
	@Lazy(false)
	@ConditionalOnMissingBean
	DurableMethods omniPaxosDurableMethods(ConfigurableListableBeanFactory beans, ObjectProvider<WorkRunner> runner,
			OmniPaxosWorkProperties properties) {
		DurableMethods methods = new DurableMethods(beans, runner);
		methods.awaitStarts(properties.awaitStarts());
		return methods;
	}

	@Bean
	@ConditionalOnMissingBean
	static DurableListeners omniPaxosDurableListeners(BeanFactory beans) {
		return new DurableListeners(beans);
	}

}
