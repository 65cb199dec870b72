package io.omnipaxos.node.state;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * The components of a command, with some bits of each value. Releases may submit the same
 * request with an additional or a missing component, and so with another
 * {@linkplain RequestPrint print}.
 *
 * @param names names of the components, in order; none if they are not known, or there
 * are none
 * @param bits as many bits of each component as fit, starting with the lowest bits for
 * the first component
 */
record CommandParts(List<String> names, long bits) {

	static final CommandParts UNKNOWN = new CommandParts(List.of(), 0);

	/** The parts of a command without components. */
	private static final CommandParts NONE = new CommandParts(List.of(), 1);

	/** There would be too few bits for each component. */
	private static final int MOST = 16;

	/**
	 * Returns the parts of a command.
	 * @param digests a digest of each value, by the name of its component
	 */
	static CommandParts of(SortedMap<String, Integer> digests) {
		List<String> names = List.copyOf(digests.keySet());
		int[] parts = digests.values().stream().mapToInt(Integer::intValue).toArray();
		if (parts.length == 0 || parts.length > MOST) {
			return (parts.length == 0) ? NONE : UNKNOWN;
		}
		int width = Long.SIZE / parts.length;
		long bits = 0;
		for (int place = 0; place < parts.length; place++) {
			// The highest bits of a product depend on all bits of the number.
			long mixed = (parts[place] * 0x9e3779b97f4a7c15L) >>> (Long.SIZE - width);
			bits |= mixed << (place * width);
		}
		return new CommandParts(names, bits);
	}

	/**
	 * Returns whether one of two commands has all components of the other, and additional
	 * ones, and their common components are equal.
	 */
	boolean isMoreOrLessThan(CommandParts other) {
		if (this.names.size() > other.names.size()) {
			return other.isMoreOrLessThan(this);
		}
		if (this.names.size() == other.names.size() || !Set.copyOf(other.names).containsAll(this.names)) {
			return false;
		}
		if (this.names.isEmpty()) {
			return equals(NONE);
		}
		int common = Math.min(width(), other.width());
		return this.names.stream().allMatch((name) -> part(name, common) == other.part(name, common));
	}

	private int width() {
		return Long.SIZE / this.names.size();
	}

	/** Returns the highest bits of a part. */
	private long part(String name, int count) {
		int width = width();
		long part = this.bits >>> (this.names.indexOf(name) * width);
		return (part << (Long.SIZE - width)) >>> (Long.SIZE - count);
	}

}
