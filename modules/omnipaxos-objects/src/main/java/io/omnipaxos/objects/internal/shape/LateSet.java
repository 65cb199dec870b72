package io.omnipaxos.objects.internal.shape;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * An immutable set that is filled after it was created, as its elements may refer to it.
 */
final class LateSet extends AbstractSet<@Nullable Object> {

	private final Set<@Nullable Object> held;

	/** Whether it refuses null like {@link Set#of()}. */
	private final boolean refusesNull;

	LateSet(Set<@Nullable Object> held, boolean refusesNull) {
		this.held = Collections.unmodifiableSet(held);
		this.refusesNull = refusesNull;
	}

	boolean refusesNull() {
		return this.refusesNull;
	}

	@Override
	public boolean contains(@Nullable Object element) {
		boolean found = this.held.contains(element);
		if (element == null && !found && this.refusesNull) {
			throw new NullPointerException();
		}
		return found;
	}

	@Override
	public Iterator<@Nullable Object> iterator() {
		return this.held.iterator();
	}

	@Override
	public int size() {
		return this.held.size();
	}

}
