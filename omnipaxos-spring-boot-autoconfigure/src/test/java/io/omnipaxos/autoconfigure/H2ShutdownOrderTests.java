package io.omnipaxos.autoconfigure;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

class H2ShutdownOrderTests {

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void h2KeepsItsOwnHookUnlessThatOfSpringBootRunsIt(boolean bootHasHook) throws ClassNotFoundException {
		Thread hook = (Thread) ReflectionTestUtils.getField(Class.forName("org.h2.engine.OnExitDatabaseCloser"),
				"INSTANCE");
		// Another test may have left it registered.
		Runtime.getRuntime().removeShutdownHook(hook);
		Runtime.getRuntime().addShutdownHook(hook);

		new SpringApplicationBuilder(OmniPaxosAutoConfiguration.class).web(WebApplicationType.NONE)
			.properties("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", "omnipaxos.storage.type=memory")
			.registerShutdownHook(bootHasHook)
			.run()
			.close();

		assertThat(Runtime.getRuntime().removeShutdownHook(hook)).isNotEqualTo(bootHasHook);
	}

}
