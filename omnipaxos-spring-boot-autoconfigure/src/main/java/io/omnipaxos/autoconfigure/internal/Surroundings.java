package io.omnipaxos.autoconfigure.internal;

import java.util.List;
import java.util.stream.Stream;

import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/** Where an application runs, which tells where its other instances may be. */
public enum Surroundings {

	/**
	 * It has no others: a test has started it, or it is a training run for a class
	 * archive, which ends before the node starts.
	 */
	TEST,

	/**
	 * A test runs on another thread, or the build tool has started it for tests. Its
	 * settings may name others.
	 */
	NEAR_TEST,

	/** They are in other containers, whose files it does not see. */
	CONTAINER,

	/** They were started in the same directory. */
	MACHINE;

	/** Classes below which a test is on the stack. */
	private static final String[] TEST_RUNNERS = { "org.junit.platform.", "org.junit.runners.",
			"org.springframework.boot.test.", "org.testng.", "io.omnipaxos.boot.test." };

	/** Variables of platforms that Spring Boot does not detect. */
	private static final List<String> PLATFORM_VARIABLES = List.of("K_REVISION", "CLOUD_RUN_JOB",
			"CLOUD_RUN_WORKER_POOL", "GAE_INSTANCE", "CONTAINER_APP_REPLICA_NAME", "ECS_CONTAINER_METADATA_URI_V4",
			"FLY_ALLOC_ID", "RAILWAY_REPLICA_ID", "RENDER_INSTANCE_ID");

	/**
	 * Returns where this application runs. That depends on the thread and the moment, so
	 * the first answer becomes a bean.
	 */
	public static Surroundings of(Environment environment, SingletonBeanRegistry beans) {
		if (beans.getSingleton(Surroundings.class.getName()) instanceof Surroundings known) {
			return known;
		}
		Surroundings found = detect(environment);
		beans.registerSingleton(Surroundings.class.getName(), found);
		return found;
	}

	/** Returns whether the application was started by a test, or for tests. */
	public boolean isForTests() {
		return this == TEST || this == NEAR_TEST;
	}

	static Surroundings detect(Environment environment) {
		StackTraceElement[] stack = Thread.currentThread().getStackTrace();
		if (runsTest(stack) || isTrainingRun()) {
			return TEST;
		}
		if (isCloud(environment) || ContainerProcess.isMain(ProcessHandle.current())) {
			return CONTAINER;
		}
		return (isStartedForTests(stack, environment)
				|| Thread.getAllStackTraces().values().stream().anyMatch(Surroundings::runsTest)) ? NEAR_TEST : MACHINE;
	}

	private static boolean runsTest(StackTraceElement[] stack) {
		return Stream.of(stack).anyMatch((frame) -> Stream.of(TEST_RUNNERS).anyMatch(frame.getClassName()::startsWith));
	}

	static boolean isTrainingRun() {
		return DefaultLifecycleProcessor.ON_REFRESH_VALUE
			.equalsIgnoreCase(SpringProperties.getProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME));
	}

	private static boolean isCloud(Environment environment) {
		CloudPlatform platform = CloudPlatform.getActive(environment);
		return (platform != null) ? platform != CloudPlatform.NONE
				: PLATFORM_VARIABLES.stream().anyMatch(environment::containsProperty);
	}

	/**
	 * Recognises {@code spring-boot:test-run} by {@code SpringApplication.from}, and
	 * {@code spring-boot:start} by the argument with which it observes the application.
	 */
	private static boolean isStartedForTests(StackTraceElement[] stack, Environment environment) {
		PropertySource<?> arguments = (environment instanceof ConfigurableEnvironment configurable)
				? configurable.getPropertySources().get(CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME)
				: null;
		return (arguments != null && arguments.containsProperty("spring.application.admin.jmx-name"))
				|| Stream.of(stack)
					.anyMatch((frame) -> frame.getClassName().equals(SpringApplication.Augmented.class.getName()));
	}

}
