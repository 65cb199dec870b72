package com.example.chat;

import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;

/** Stands in for a database, so that the example needs none. */
@ReplicatedState
class Room {

	String topic = "Welcome";

	record SetTopic(String topic) implements Command<Room, String> {

		@Override
		public String applyTo(Room room, Applied at) {
			room.topic = this.topic;
			return this.topic;
		}

	}

}
