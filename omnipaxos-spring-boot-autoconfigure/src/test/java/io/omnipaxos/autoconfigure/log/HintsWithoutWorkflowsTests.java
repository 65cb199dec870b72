package io.omnipaxos.autoconfigure.log;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.boot.test.context.FilteredClassLoader;

import static org.assertj.core.api.Assertions.assertThat;

class HintsWithoutWorkflowsTests {

	@Test
	void theOtherStatesOfTheLibraryGetTheirHints() throws IOException {
		RuntimeHints hints = new RuntimeHints();
		try (FilteredClassLoader loader = new FilteredClassLoader("io.omnipaxos.work")) {
			new LibraryStateRuntimeHints().registerHints(hints, loader);
		}

		assertThat(hints.reflection().typeHints().map((hint) -> hint.getType().getName()))
			.contains("io.omnipaxos.node.lock.LockTable")
			.noneMatch((name) -> name.startsWith("io.omnipaxos.work"));
	}

}
