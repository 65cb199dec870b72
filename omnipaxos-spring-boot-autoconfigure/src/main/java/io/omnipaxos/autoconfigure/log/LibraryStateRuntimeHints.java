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
			"io.omnipaxos.spring.internal.integration.MetadataTable");

	/** It is missing if the application excludes {@code omnipaxos-work}. */
	private static final String WORK_STATE = "io.omnipaxos.work.internal.state.WorkTable";

	/** Commands and events that are not nested in their state. */
	private static final List<String> WORK_PARTS = List.of("io.omnipaxos.work.internal.state.WorkCommand",
			"io.omnipaxos.work.internal.data.WorkEvent");

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		StateHints states = new StateHints(hints.reflection());
		STATES.forEach((name) -> registerState(ClassUtils.resolveClassName(name, classLoader), states));
		if (ClassUtils.isPresent(WORK_STATE, classLoader)) {
			registerState(ClassUtils.resolveClassName(WORK_STATE, classLoader), states);
			WORK_PARTS.forEach((name) -> registerAll(ClassUtils.resolveClassName(name, classLoader), states));
		}
	}

	private static void registerState(Class<?> state, StateHints states) {
		states.registerState(ResolvableType.forClass(state));
		for (Class<?> command : state.getDeclaredClasses()) {
			states.registerCommand(command);
		}
	}

	private static void registerAll(Class<?> type, StateHints states) {
		if (!type.isSealed()) {
			states.registerCommand(type);
			return;
		}
		for (Class<?> part : type.getPermittedSubclasses()) {
			registerAll(part, states);
		}
	}

}
