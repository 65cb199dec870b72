package io.omnipaxos.node.state;

import java.util.Arrays;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/** An entry in the log of a state. */
sealed interface StateEntry {

	/** An entry for which a caller waits. */
	sealed interface Called extends StateEntry {

		/** Returns the origin of the call. */
		Origin origin();

	}

	/**
	 * A submitted command.
	 *
	 * @param origin the call
	 * @param time time of the call in milliseconds of the epoch
	 * @param requestId id of the request, or {@code null} if it has none
	 * @param command name of the command's type
	 * @param bytes bytes that end with the encoded command
	 * @param from start of the command in the bytes
	 */
	record Submission(Origin origin, long time, @Nullable String requestId, String command, byte[] bytes,
			int from) implements Called {

		Submission(Origin origin, long time, @Nullable String requestId, String command, byte[] content) {
			this(origin, time, requestId, command, content, 0);
		}

		/** Returns the encoded command. */
		byte[] content() {
			return (this.from > 0) ? Arrays.copyOfRange(this.bytes, this.from, this.bytes.length) : this.bytes;
		}

	}

	/**
	 * Schedules a command.
	 *
	 * @param origin the call
	 * @param time time of the call in milliseconds of the epoch
	 * @param due time of the command in milliseconds of the epoch
	 * @param name its name, or {@code null}
	 * @param command name of the command's type
	 * @param content the encoded command
	 */
	record Later(Origin origin, long time, long due, @Nullable String name, String command,
			byte[] content) implements Called {
	}

	/**
	 * Cancels the scheduled command with a name.
	 *
	 * @param origin the call
	 * @param name its name
	 */
	record Cancel(Origin origin, String name) implements Called {
	}

	/**
	 * A scheduled command is due, and is applied here. Has no effect if it was already
	 * applied or cancelled.
	 *
	 * @param origin the node that has detected this; its calls have other numbers
	 * @param time time of that in milliseconds of the epoch
	 * @param id id of the command
	 */
	record Due(Origin origin, long time, Scheduled.Id id) implements StateEntry {
	}

	/**
	 * An effect needs events of some types, in addition to previous ones. If there are no
	 * types, it needs no events any more.
	 *
	 * @param origin the call, or the node that has the effect
	 * @param effect name of the effect
	 * @param from index of the first command whose events it needs
	 * @param types names of the types
	 */
	record Need(Origin origin, String effect, long from, Set<String> types) implements Called {
	}

	/**
	 * An effect has processed an event, which is closed here, and its command is applied.
	 * Has no effect if the event was already closed.
	 *
	 * @param origin the call
	 * @param time time of the call in milliseconds of the epoch
	 * @param effect name of the effect
	 * @param event position of the event
	 * @param command name of the command's type, or {@code null} for none
	 * @param content the encoded command
	 */
	record Closed(Origin origin, long time, String effect, Scheduled.Id event, @Nullable String command,
			byte[] content) implements Called {
	}

	/**
	 * Sets how many requests the state remembers.
	 *
	 * @param origin the call
	 * @param requests number of requests
	 */
	record KeepAnswers(Origin origin, int requests) implements Called {
	}

	/**
	 * Sets the time of commands, forwards or back.
	 *
	 * @param origin the call
	 * @param time time, in milliseconds of the epoch
	 */
	record TimeReset(Origin origin, long time) implements Called {
	}

	/** Requests the digests of all nodes at this index. */
	record Comparison() implements StateEntry {
	}

	/**
	 * The digest of a node.
	 *
	 * @param index index of the request
	 * @param pid node
	 * @param version digest of the code that has created the state
	 * @param digest digest of the state
	 */
	record Holding(long index, long pid, long version, long digest) implements StateEntry {
	}

	/**
	 * Pauses an effect on all nodes, or resumes it.
	 *
	 * @param effect name of the effect
	 * @param paused whether it is paused
	 */
	record Pause(String effect, boolean paused) implements StateEntry {
	}

	/**
	 * Drops all scheduled commands, and closes all open events without their effects. The
	 * storage tool appends it to the copy of a log for staging.
	 */
	record DropPending() implements StateEntry {
	}

	/** An entry of a newer version that this one may ignore. */
	record Note() implements StateEntry {
	}

	/**
	 * Identifies a call, so that its result can be assigned.
	 *
	 * @param pid node of the call
	 * @param session random number that the node has chosen at its start
	 * @param call number of the call
	 * @param stamped whether the events of its command have a stamp. Only entries that
	 * earlier releases have stored lack it
	 */
	record Origin(long pid, long session, long call, boolean stamped) {

		Origin(long pid, long session, long call) {
			this(pid, session, call, false);
		}

		/** Mixes the data of a call into a number that can't be guessed. */
		long seed(long index) {
			long mixed = this.session ^ (this.pid * 0x9e3779b97f4a7c15L) ^ (this.call * 0xbf58476d1ce4e5b9L) ^ index;
			mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
			mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
			return mixed ^ (mixed >>> 31);
		}

		/**
		 * Returns the stamp of the events: a number that is unique across all logs, and
		 * does not reveal the seeds. Zero if they have no stamp.
		 */
		long stamp(long index) {
			return this.stamped ? RequestPrint.of(this.session + " " + this.pid + " " + this.call + " " + index) : 0;
		}

	}

}
