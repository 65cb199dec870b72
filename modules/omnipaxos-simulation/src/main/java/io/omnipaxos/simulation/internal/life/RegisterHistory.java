package io.omnipaxos.simulation.internal.life;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.omnipaxos.test.internal.linearizability.Operation;
import io.omnipaxos.test.internal.linearizability.RegisterModel;

/**
 * Checks the linearizability of a register in which each value was written once. This
 * only depends on the times. A search through all possible orders might not finish if
 * many writes have no answer.
 * <p>
 * Source: Gibbons and Korach, "Testing shared memories" (1997).
 */
final class RegisterHistory {

	private RegisterHistory() {
	}

	/** Returns whether there is a consistent order of all operations. */
	static boolean isLinearizable(List<Operation<RegisterModel.Action>> history) {
		Map<Optional<Object>, Zone> zones = new HashMap<>();
		zones.put(Optional.empty(), new Zone(Long.MIN_VALUE, Long.MIN_VALUE, Long.MIN_VALUE));
		for (Operation<RegisterModel.Action> operation : history) {
			if (operation.action() instanceof RegisterModel.Write write) {
				zones.put(Optional.of(write.value()),
						new Zone(operation.invoked(), operation.returned(), operation.invoked()));
			}
		}
		for (Operation<RegisterModel.Action> operation : history) {
			if (operation.action() instanceof RegisterModel.Read read) {
				Optional<Object> value = Optional.ofNullable(read.value());
				Zone zone = zones.get(value);
				if (zone == null || operation.returned() < zone.written()) {
					return false;
				}
				zones.put(value, zone.with(operation));
			}
		}
		return zones.values().stream().noneMatch((zone) -> zone.isDisturbed(zones.values()));
	}

	/**
	 * The time in which the register certainly had a value: from the first return to the
	 * last invocation of its operations. If the last invocation is earlier than the first
	 * return, all of them may have happened at any single point between the two.
	 *
	 * @param written time at which the write was requested
	 */
	private record Zone(long written, long firstReturn, long lastInvocation) {

		Zone with(Operation<?> read) {
			return new Zone(this.written, Math.min(this.firstReturn, read.returned()),
					Math.max(this.lastInvocation, read.invoked()));
		}

		/**
		 * Whether the register had another value in between: certainly, or because all
		 * possible points of that value are in this interval.
		 */
		boolean isDisturbed(Collection<Zone> others) {
			return this.firstReturn < this.lastInvocation && others.stream()
				.anyMatch((other) -> other != this && this.firstReturn < other.lastInvocation
						&& other.firstReturn < this.lastInvocation);
		}

	}

}
