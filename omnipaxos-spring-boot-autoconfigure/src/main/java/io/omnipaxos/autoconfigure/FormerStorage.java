package io.omnipaxos.autoconfigure;

import java.util.Optional;
import java.util.function.Supplier;

import io.omnipaxos.storage.internal.format.NodeIdentity;

/**
 * A place that has logs, or can't be shown to have none.
 *
 * @param name description for messages
 * @param remedy how to let a node use it, as the end of a sentence
 * @param kind which mode has left it
 * @param owner finds the owner of the logs, if any was used. Opens a directory, so it is
 * only asked if the logs may be those of this node
 */
record FormerStorage(String name, String remedy, Kind kind, Supplier<Optional<NodeIdentity>> owner) {

	enum Kind {

		/** The tables of a node with a fixed ID. */
		NODE_TABLES,

		/** The directory of a type of storage that is not selected. */
		NODE_DIRECTORY,

		/** What the mode {@code database} has under this application's name. */
		SHARED_TABLES,

		/** What the mode {@code directory} has under this application's name. */
		SHARED_DIRECTORY,

		/** What one of these modes has under another name, as after a renaming. */
		OTHER_NAME

	}

}
