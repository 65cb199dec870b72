package io.omnipaxos.work.internal.run;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.DeclaredTypes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks answers and messages before they are stored. Stored data name no classes, so a
 * node learns their types from its runs, from a {@link Replay}, or as
 * {@link DeclaredTypes}. Thread-safe.
 */
public final class AwaitedTypes {

	private static final Logger logger = LoggerFactory.getLogger(AwaitedTypes.class);

	/** Names may contain elements. */
	private static final int MAX_NAMES = 10_000;

	private final Runs runs;

	/** By the names of the method and the answer. */
	private final Map<List<String>, Type> known = new ConcurrentHashMap<>();

	AwaitedTypes(Runs runs) {
		this.runs = runs;
	}

	void remember(String method, String name, Type type) {
		if (this.known.size() >= MAX_NAMES) {
			this.known.clear();
		}
		this.known.put(List.of(method, name), type);
	}

	/**
	 * Returns a future that is false if the work certainly can't read a value. A name may
	 * have another type on another path, so a replay of this work decides, if it comes to
	 * the name.
	 * @param waiting whether the work has come to this name
	 */
	public CompletableFuture<Boolean> fits(String method, String name, String json, boolean waiting,
			Supplier<CompletableFuture<Snapshot>> work) {
		BeanMethod own = this.runs.setup.methods.get(method);
		Type usual = this.known.get(List.of(method, name));
		if (own == null || (usual != null && problem(usual, json) == null)) {
			return CompletableFuture.completedFuture(true);
		}
		String declared = problem(DeclaredTypes.of(own, name), json);
		if (usual == null && !waiting && declared == null) {
			return CompletableFuture.completedFuture(true);
		}
		return work.get().thenCompose((stored) -> Replay.of(this.runs, stored, own).thenApply((replay) -> {
			Type type = replay.type(name);
			String problem = (type != null) ? problem(type, json) : declared;
			if (problem != null) {
				logger.warn("The workflow '{}' does not get a value for '{}', because it has the wrong type: {}",
						stored.label(), ForeignText.of(name), ForeignText.of(problem));
			}
			return problem == null;
		}));
	}

	/**
	 * Returns a future of whether a work can read a value, but not the one that it has.
	 */
	public CompletableFuture<Boolean> isBetter(Snapshot work, String name, String json) {
		BeanMethod own = this.runs.setup.methods.get(work.method());
		Step step = work.steps().get(name);
		String stored = (step != null) ? step.text() : null;
		if (own == null || stored == null) {
			return CompletableFuture.completedFuture(false);
		}
		return Replay.of(this.runs, work, own).thenApply((replay) -> {
			Type type = replay.type(name);
			return type != null && problem(type, stored) != null && problem(type, json) == null;
		});
	}

	/** Returns why none of some types can read a value, unless there are none. */
	private @Nullable String problem(Set<Class<?>> types, String json) {
		List<String> problems = types.stream().flatMap((type) -> Stream.ofNullable(problem(type, json))).toList();
		return (problems.isEmpty() || problems.size() < types.size()) ? null : problems.get(0);
	}

	private @Nullable String problem(Type type, String json) {
		try {
			this.runs.setup.values.read(type, json);
			return null;
		}
		catch (IllegalArgumentException ex) {
			return Failure.of(ex).reason();
		}
	}

}
