package io.omnipaxos.autoconfigure.console;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.inspect.HeldLocks.Held;
import org.jspecify.annotations.Nullable;

/**
 * The locks that are held in the cluster.
 *
 * @param total how many there are
 * @param rows the roles, and the locks that have been held longest
 */
record Locks(int total, List<Row> rows) {

	static final Locks NONE = new Locks(0, List.of());

	private static final int MAX_ROWS = 200;

	/** Locks only have a session, but that of a worker has its node in its name. */
	private static final Pattern WORKER = Pattern.compile("work/2/([1-9]\\d{0,17})/[0-9a-f-]{36}");

	/**
	 * Describes locks.
	 * @param showsKeys whether to name the locks of the application, whose names may be
	 * users' data
	 */
	static Locks of(List<Held> held, Function<NodeId, String> names, boolean showsKeys) {
		Map<Long, String> instances = new HashMap<>();
		List<Held> shown = new ArrayList<>();
		for (Held lock : held) {
			Matcher worker = WORKER.matcher(lock.name());
			if (worker.matches()) {
				instances.put(lock.session(), names.apply(new NodeId(Long.parseLong(worker.group(1)))));
			}
			else {
				shown.add(lock);
			}
		}
		return new Locks(shown.size(), shown.stream().map((lock) -> {
			Use use = Use.of(lock.name());
			return new Row(use, (showsKeys || use != Use.LOCK) ? lock.name().substring(use.prefix.length()) : null,
					lock.own(), lock.session() == 0, instances.get(lock.session()), lock.since());
		}).sorted(Comparator.comparing(Row::use).thenComparing(Row::since)).limit(MAX_ROWS).toList());
	}

	/**
	 * A lock.
	 *
	 * @param own whether this instance holds it
	 * @param released whether it only waits for its minimum time
	 * @param instance name of its holder, if that is known
	 */
	record Row(Use use, @Nullable String name, boolean own, boolean released, @Nullable String instance,
			Instant since) {
	}

	/** What a lock is for. Nodes of all releases agree on these prefixes. */
	enum Use {

		EFFECT("OnLeader/effect/"), ROLE("OnLeader/"), SHEDLOCK("ShedLock/"), LOCK("");

		private final String prefix;

		Use(String prefix) {
			this.prefix = prefix;
		}

		static Use of(String name) {
			return Stream.of(values()).filter((use) -> name.startsWith(use.prefix)).findFirst().orElseThrow();
		}

	}

}
