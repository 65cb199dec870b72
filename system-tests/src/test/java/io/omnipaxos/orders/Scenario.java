package io.omnipaxos.orders;

import java.nio.file.Path;

/**
 * A program in {@code resources/orders}, with the package of the classes that it tests.
 */
enum Scenario {

	INBOX("modules/omnipaxos-log", "io.omnipaxos.node.internal.log.InboxOrders"),

	WATCHES("modules/omnipaxos-log", "io.omnipaxos.node.internal.follow.WatchOrders"),

	SHARED_STREAM("omnipaxos-spring-boot-autoconfigure", "io.omnipaxos.autoconfigure.stream.StreamOrders"),

	STOPPING_STREAM("omnipaxos-spring-boot-autoconfigure", "io.omnipaxos.autoconfigure.stream.StreamOrders"),

	WRITER("modules/omnipaxos-log", "io.omnipaxos.node.internal.log.WriterOrders");

	/** Gets the name of the scenario as its argument. */
	final String mainClass;

	private final String module;

	Scenario(String module, String mainClass) {
		this.module = module;
		this.mainClass = mainClass;
	}

	/** Returns the file of a class that it tests. */
	Path sourceOf(String type) {
		return Path.of("..", this.module, "src/main/java", this.mainClass.replace('.', '/'))
			.resolveSibling(type + ".java");
	}

}
