package io.omnipaxos.storage.tool;

import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** What the application's own tables need when a cluster gets another name. */
final class Renaming {

	private Renaming() {
	}

	/** Prints nothing if the name stays. */
	static void tell(PrintStream out, String previous, String next) {
		if (!previous.equals(next)) {
			out.printf(
					"Cluster %s is now named %s. If it has durable methods, workflows that transactions have just"
							+ " started only run after this statement:%n"
							+ "UPDATE omnipaxos_work_start SET cluster_name = '%s' WHERE cluster_name = '%s'%n",
					previous, next, stored(next), stored(previous));
		}
	}

	private static String stored(String name) {
		return URLEncoder.encode(name, StandardCharsets.UTF_8);
	}

}
