package io.omnipaxos.autoconfigure.log;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * {@link RuntimeHintsRegistrar} for the states in which the library keeps its own data.
 * Their commands are nested in them.
 */
class LibraryStateRuntimeHints implements RuntimeHintsRegistrar {

	private static final List<String> STATES = List.of("io.omnipaxos.node.lock.LockTable",
			"io.omnipaxos.spring.integration.MetadataTable", "io.omnipaxos.work.WorkTable");

	/** Commands and events that are not nested in their state. */
	private static final List<String> PARTS = List.of("io.omnipaxos.work.RunCommand", "io.omnipaxos.work.WorkerCommand",
			"io.omnipaxos.work.UserCommand", "io.omnipaxos.work.TimerCommand", "io.omnipaxos.work.WorkEvent");

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		StateHints states = new StateHints(hints.reflection());
		for (String name : STATES) {
			Class<?> state = ClassUtils.resolveClassName(name, classLoader);
			states.registerState(ResolvableType.forClass(state));
			for (Class<?> command : state.getDeclaredClasses()) {
				states.registerCommand(command);
			}
		}
		for (String name : PARTS) {
			for (Class<?> part : ClassUtils.resolveClassName(name, classLoader).getPermittedSubclasses()) {
				states.registerCommand(part);
			}
		}
	}

}
