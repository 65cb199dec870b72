package io.omnipaxos.node.internal.follow;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * Recognises a store that follows again, without a reference to its listener.
 * <p>
 * The default name is not enough, because all lambdas of a class share it, including
 * those that write to clients. But such a lambda captures its client, and one of the
 * store only captures the store.
 *
 * @param name the name that the application has given, if any
 * @param type class of the listener
 */
record ListenerIdentity(@Nullable String name, Class<?> type) {

	/** Returns whether both have the same name, or no name and the same code. */
	boolean isSameAs(ListenerIdentity earlier) {
		return (this.name != null) ? this.name.equals(earlier.name) : equals(earlier);
	}

	/**
	 * Returns whether two unnamed listeners show two of three signs that they feed one
	 * store: the class that declares them, what they capture, and their position.
	 * @param continues whether this one begins where the earlier one has failed
	 */
	boolean resembles(ListenerIdentity earlier, boolean continues) {
		if (this.name != null || earlier.name != null) {
			return false;
		}
		boolean sameOwner = owner().equals(earlier.owner());
		Set<Class<?>> targets = targets();
		boolean sameTargets = targets.isEmpty() ? earlier.targets().isEmpty() : earlier.targets().containsAll(targets);
		return continues ? (sameOwner || sameTargets) : (sameOwner && sameTargets);
	}

	private String owner() {
		return this.type.getName().replaceFirst("\\$(\\$Lambda.*|\\d+)$", "");
	}

	private Set<Class<?>> targets() {
		return (this.type.isSynthetic() || this.type.isAnonymousClass())
				? Arrays.stream(this.type.getDeclaredFields()).map(Field::getType).collect(Collectors.toSet())
				: Set.of(this.type);
	}

}
