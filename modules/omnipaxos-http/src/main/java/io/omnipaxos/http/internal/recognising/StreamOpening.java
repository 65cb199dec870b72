package io.omnipaxos.http.internal.recognising;

import java.net.http.HttpRequest;
import java.util.function.Function;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.release.Release;
import org.jspecify.annotations.Nullable;

/**
 * The headers that open a peer stream.
 *
 * @param cluster name of the cluster
 * @param from sender
 * @param to receiver
 * @param configurationId configuration of the sender
 * @param members nodes and quorums of that configuration, in the format of
 * {@link Members}
 * @param storageId identity of the sender's data
 * @param number number of the stream. Later streams of a node have higher numbers, even
 * after a restart, unless its clock was set back
 * @param introduction further information about the sender
 */
public record StreamOpening(String cluster, NodeId from, NodeId to, int configurationId, String members,
		String storageId, long number, Introduction introduction) {

	/** Version of the protocol of peer streams. */
	static final int PROTOCOL_VERSION = 1;

	/** Sufficient for a hundred nodes with the highest pids. */
	static final int MAX_MEMBERS_LENGTH = 2_048;

	private static final String PROTOCOL = "OmniPaxos-Protocol";

	/** No proof covers it, because the previous release leaves it out of its proofs. */
	private static final String RELEASE = "OmniPaxos-Release";

	private static final String CLUSTER = "OmniPaxos-Cluster";

	private static final String FROM = "OmniPaxos-From";

	private static final String TO = "OmniPaxos-To";

	private static final String CONFIGURATION = "OmniPaxos-Configuration";

	private static final String MEMBERS = "OmniPaxos-Members";

	/** Also sent with an answer, with the identity of the receiver's data. */
	public static final String STORAGE = "OmniPaxos-Storage";

	/** Marks a stream as a trial. */
	public static final String TRIAL = "OmniPaxos-Trial";

	/**
	 * Sent with the answer to a trial: for how long its body was open at the receiver.
	 */
	public static final String OPEN_MILLIS = "OmniPaxos-Open-Millis";

	/**
	 * Sent with the answer to a trial: number of the newest stream that has delivered
	 * data.
	 */
	public static final String HEARD = "OmniPaxos-Heard";

	private static final String STREAM = "OmniPaxos-Stream";

	private static final String HINT = "Send the headers that a peer stream opens with.";

	/**
	 * Reads the headers of a request.
	 * @param headers returns the value of a header, or {@code null}
	 * @param level format level of the receiver
	 * @throws StreamRefusedException if a header is missing or invalid, or if the sender
	 * runs a release that can't take part
	 */
	public static StreamOpening read(Function<String, @Nullable String> headers, FormatLevel level)
			throws StreamRefusedException {
		long version = number(headers, PROTOCOL);
		if (version != PROTOCOL_VERSION) {
			throw new StreamRefusedException(400,
					"The stream uses version %s of the protocol, but this node uses version %s".formatted(version,
							PROTOCOL_VERSION),
					"Use compatible versions of the library on both nodes.");
		}
		checkRelease(number(headers, RELEASE), level);
		long configuration = number(headers, CONFIGURATION);
		if (configuration > Integer.MAX_VALUE) {
			throw malformed(CONFIGURATION, Long.toString(configuration));
		}
		return new StreamOpening(text(headers, CLUSTER), new NodeId(number(headers, FROM)),
				new NodeId(number(headers, TO)), (int) configuration, text(headers, MEMBERS, MAX_MEMBERS_LENGTH),
				text(headers, STORAGE, StorageFactory.MAX_ID_LENGTH), number(headers, STREAM),
				Introduction.read(headers));
	}

	private static void checkRelease(long release, FormatLevel level) throws StreamRefusedException {
		String distant = Release.objectionTo("The sender", release);
		if (distant != null) {
			throw new StreamRefusedException(400, distant, Release.REMEDY);
		}
		String tooOld = level.objectionTo("The sender", release);
		if (tooOld != null) {
			throw new StreamRefusedException(400, tooOld,
					"Start it with the release of the other nodes: see docs/operate/upgrading.md.");
		}
	}

	/** Adds the headers to a request. */
	public void write(HttpRequest.Builder request) {
		request.header(PROTOCOL, Integer.toString(PROTOCOL_VERSION))
			.header(RELEASE, Integer.toString(Release.CURRENT))
			.header(CLUSTER, this.cluster)
			.header(FROM, Long.toString(this.from.value()))
			.header(TO, Long.toString(this.to.value()))
			.header(CONFIGURATION, Integer.toString(this.configurationId))
			.header(MEMBERS, this.members)
			.header(STORAGE, this.storageId)
			.header(STREAM, Long.toString(this.number));
		this.introduction.write(request);
	}

	/**
	 * Returns whether the sender has no vote, so that it may have any storage.
	 */
	public boolean isOfLearner() {
		return this.introduction.learner();
	}

	/** Returns the lowest configuration id of the sender's logs. */
	public int oldest() {
		return (this.introduction.oldest() > 0) ? Math.min(this.introduction.oldest(), this.configurationId)
				: this.configurationId;
	}

	private static String text(Function<String, @Nullable String> headers, String name, int maxLength)
			throws StreamRefusedException {
		String value = text(headers, name);
		if (value.length() > maxLength) {
			throw new StreamRefusedException(400, "The header '%s' is too long".formatted(name), HINT);
		}
		return value;
	}

	private static String text(Function<String, @Nullable String> headers, String name) throws StreamRefusedException {
		String value = headers.apply(name);
		if (value == null || value.isBlank()) {
			throw new StreamRefusedException(400, "The header '%s' is missing".formatted(name), HINT);
		}
		return value.strip();
	}

	static long number(Function<String, @Nullable String> headers, String name) throws StreamRefusedException {
		String value = text(headers, name);
		try {
			long number = Long.parseLong(value);
			if (number > 0) {
				return number;
			}
		}
		catch (NumberFormatException ex) {
			// Refused below, like numbers that are not positive.
		}
		throw malformed(name, value);
	}

	private static StreamRefusedException malformed(String name, String value) {
		String shown = (value.length() <= 64) ? value : value.substring(0, 64);
		return new StreamRefusedException(400, "The header '%s' is not a positive number: '%s'".formatted(name, shown),
				HINT);
	}

}
