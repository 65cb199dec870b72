package com.example.seats;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;

@ReplicatedState(name = "holds")
public class Holds {

	private final Map<String, String> customers = new TreeMap<>();

	public boolean isHeld(String seat) {
		return this.customers.containsKey(seat);
	}

	public record Hold(String seat, String customer) implements Command<Holds, Boolean> {

		@Override
		public Boolean applyTo(Holds holds, Applied at) {
			if (holds.customers.putIfAbsent(this.seat, this.customer) != null) {
				return false;
			}
			at.later("release " + this.seat, Duration.ofMinutes(10), new Release(this.seat));
			return true;
		}

	}

	public record Release(String seat) implements Command<Holds, Boolean> {

		@Override
		public Boolean applyTo(Holds holds, Applied at) {
			at.cancelLater("release " + this.seat);
			return holds.customers.remove(this.seat) != null;
		}

	}

}
