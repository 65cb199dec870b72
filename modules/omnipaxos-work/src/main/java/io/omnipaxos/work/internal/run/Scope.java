package io.omnipaxos.work.internal.run;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.method.Options.Setting;
import org.jspecify.annotations.Nullable;

/** Where a method calls its {@link Steps}: in its body, or in one of its branches. */
public final class Scope {

	static final Scope METHOD = new Scope(null);

	private final @Nullable Group group;

	private Scope(@Nullable Group group) {
		this.group = group;
	}

	boolean isBranch() {
		return this.group != null;
	}

	/** Returns the options that the steps here seem to inherit, but don't. */
	Stream<Setting> promised() {
		return lineage().flatMap((one) -> (one.group != null) ? one.group.promised.stream() : Stream.empty());
	}

	/** Returns whether the steps of two scopes may come in any order. */
	boolean isConcurrentWith(Scope other) {
		return lineage().anyMatch((own) -> own.group != null
				&& other.lineage().anyMatch((one) -> own.group.equals(one.group) && !one.equals(own)));
	}

	private Stream<Scope> lineage() {
		return Stream.iterate(this, Objects::nonNull, (one) -> (one.group != null) ? one.group.parent : null);
	}

	/** The branches of one call. It equals no other call. */
	public static final class Group {

		private final Scope parent;

		private final List<Setting> promised;

		Group(Scope parent, List<Setting> promised) {
			this.parent = parent;
			this.promised = promised;
		}

		Scope newBranch() {
			return new Scope(this);
		}

	}

}
