package io.omnipaxos.http.internal.founding;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

import io.omnipaxos.http.internal.founding.Gathering.Step.Wait;
import io.omnipaxos.http.internal.recognising.Causes;
import io.omnipaxos.support.internal.text.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * Explains why an instance waits for a cluster, if that takes longer than usual. Time is
 * given in milliseconds. Failures may come from any thread.
 */
final class Obstacles {

	/** How long it takes at most until instances that start together agree. */
	static final long USUAL = 5_000;

	static final long REPEATED = 60_000;

	private final String cluster;

	private final String discovery;

	private final int founders;

	/** By address, or by the discovery. */
	private final Map<String, String> failures = new ConcurrentSkipListMap<>();

	private @Nullable Wait present;

	private long due = Long.MAX_VALUE;

	Obstacles(String cluster, String discovery, int founders) {
		this.cluster = cluster;
		this.discovery = discovery;
		this.founders = founders;
	}

	/** Records the result of the last greeting, or lookup. */
	void note(String source, @Nullable Throwable failure) {
		if (failure == null) {
			this.failures.remove(source);
		}
		else {
			this.failures.put(source, reason((failure instanceof CompletionException) ? failure.getCause() : failure));
		}
	}

	private static String reason(@Nullable Throwable cause) {
		// This exception has no message.
		if (Causes.find(UnresolvedAddressException.class, cause) != null) {
			return "the name has no address";
		}
		if (cause instanceof ConnectException) {
			return "no server takes connections there";
		}
		boolean explained = cause instanceof IllegalStateException || cause instanceof IOException;
		String message = (cause != null && explained) ? cause.getMessage() : null;
		String reason = ForeignText.of((message != null) ? message : String.valueOf(cause));
		if (cause instanceof SSLException) {
			// Discovery finds addresses, and certificates have names.
			return reason + (reason.contains("subject alternative")
					? ". Set 'omnipaxos.transport.ssl.peer-names' to a name that all certificates have"
					: ". Check 'omnipaxos.transport.ssl'");
		}
		return reason;
	}

	/** Forgets the failures of addresses that are no longer greeted. */
	void retain(Set<String> addresses) {
		this.failures.keySet().removeIf((one) -> !addresses.contains(one) && !one.equals(this.discovery));
	}

	/**
	 * Returns what is to be logged now, or {@code null}. An obstacle that others take
	 * turns with is logged, too.
	 * @param where address that the obstacle is about: that of a copy, of a cluster that
	 * is not named, or of this instance
	 * @param others addresses of the other instances that answer
	 */
	@Nullable String explain(Wait obstacle, String where, Collection<String> others, long now) {
		if (obstacle != this.present) {
			this.present = obstacle;
			this.due = Math.min(this.due, now + USUAL);
		}
		if (now < this.due) {
			return null;
		}
		this.due = now + REPEATED;
		String failed = this.failures.entrySet()
			.stream()
			.map((one) -> "%s (%s)".formatted(one.getKey(), one.getValue()))
			.collect(Collectors.joining(", "));
		String hint = "";
		if (!failed.isEmpty()) {
			hint = ". No instance is found at " + failed;
		}
		else if (obstacle == Wait.FOR_MORE && others.isEmpty()) {
			hint = ". If others run, this is the address of a load balancer. On Kubernetes, name a headless service";
		}
		return text(obstacle, where, others) + hint;
	}

	private String text(Wait obstacle, String where, Collection<String> others) {
		return switch (obstacle) {
			case FOR_ADDRESS -> ("None of the addresses that %s names leads to this instance, so others can't reach it."
					+ " A registry may need a minute to name it. Otherwise, check the port. On Kubernetes, name a headless"
					+ " service")
				.formatted(this.discovery);
			case FOR_OTHERS,
					FOR_AGREEMENT ->
				("Cluster '%s' is not founded yet, because the instances have not agreed"
						+ " who takes part. This one finds %s. Check that each can reach all others")
					.formatted(this.cluster, others);
			case FOR_MORE -> ("No cluster '%s' answers at %s. At least %s instances start one together, and this one"
					+ " finds only %s. Start more")
				.formatted(this.cluster, this.discovery, this.founders,
						others.isEmpty() ? "itself, at " + where : "these others: " + others);
			case FOR_MOST -> ("Only %s of the addresses that %s names answer. More than half have to, so that no second"
					+ " cluster '%s' is founded. Start more instances, or remove the addresses of those that have ended")
				.formatted(others, this.discovery, this.cluster);
			case FOR_VOTERS -> ("Cluster '%s' has lost the majority of its voters, and this instance waits for them."
					+ " If they are lost permanently, choose the instance with most decided entries."
					+ " Let that one continue alone: POST {\"alone\":"
					+ " true} to its /actuator/omnipaxos. Or stop all instances, to start with an empty log")
				.formatted(this.cluster);
			case FOR_DISKS ->
				("Cluster '%s' has no leader, and this instance has none of its data. It joins as soon as a"
						+ " majority of the voters runs again with their disks. If these are lost permanently, see"
						+ " docs/log/lost-disk.md")
					.formatted(this.cluster);
			case FOR_DISCOVERY -> ("A cluster '%s' at %s greets this instance, but %s does not name that address. This"
					+ " instance neither joins that cluster nor founds another one meanwhile. Add the address to"
					+ " 'omnipaxos.cluster.discovery', or give each deployment its own secret")
				.formatted(this.cluster, ForeignText.of(where), this.discovery);
			case FOR_COPY -> copied(where);
		};
	}

	/** Explains that another process has the node ID of this one. */
	static String copied(String address) {
		return ("The instance at %s has the same node ID as this one, because a disk was copied, or a backup was"
				+ " restored twice. Two copies can lose confirmed writes. Stop the instance that has the copy, and start it with an empty directory")
			.formatted(address);
	}

}
