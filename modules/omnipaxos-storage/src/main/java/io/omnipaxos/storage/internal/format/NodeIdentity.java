package io.omnipaxos.storage.internal.format;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageIdentityException;
import io.omnipaxos.support.internal.format.FormatLevels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owner of stored data.
 *
 * @param cluster name of the cluster
 * @param node the node
 * @param storageId random identity, created when the data were first used
 * @param formatLevel format level of the cluster, as far as this node knows
 */
public record NodeIdentity(String cluster, NodeId node, String storageId, int formatLevel) {

	private static final Logger logger = LoggerFactory.getLogger(NodeIdentity.class);

	private static final Pattern NAME_WITH_LEVEL = Pattern.compile("(.*) \\(format level (\\d{1,9}): [^()]*\\)",
			Pattern.DOTALL);

	/** Creates an identity at the first format level. */
	public NodeIdentity(String cluster, NodeId node, String storageId) {
		this(cluster, node, storageId, FormatLevels.FIRST);
	}

	/**
	 * Returns the identity that has a {@link #storedName()}.
	 * @throws StorageException if this release can't read its format level
	 */
	public static NodeIdentity ofStored(String name, NodeId node, String storageId) {
		Matcher parts = NAME_WITH_LEVEL.matcher(name);
		return parts.matches()
				? new NodeIdentity(parts.group(1), node, storageId,
						FormatLevels.readable(Integer.parseInt(parts.group(2))))
				: new NodeIdentity(name, node, storageId);
	}

	/**
	 * Returns the name of the cluster, followed by any format level above the first. A
	 * release that knows only the first level would ignore a separate field, but it
	 * refuses a storage with another name, and prints that name.
	 */
	public String storedName() {
		return (this.formatLevel > FormatLevels.FIRST)
				? "%s (format level %s: start a later release, and delete nothing)".formatted(this.cluster,
						this.formatLevel)
				: this.cluster;
	}

	public NodeIdentity withCluster(String name) {
		return new NodeIdentity(name, this.node, this.storageId, this.formatLevel);
	}

	public NodeIdentity withFormatLevel(int level) {
		return new NodeIdentity(this.cluster, this.node, this.storageId, level);
	}

	/**
	 * Creates the identity of new data, and logs where they are, because a mistyped path
	 * looks like a new storage.
	 * @param inMemory whether the data are lost when the process ends
	 * @param place location of the data
	 */
	public static NodeIdentity begin(String cluster, NodeId node, boolean inMemory, Object place) {
		logger.info("Node {} of cluster {} starts with a new, empty storage in {}", node, cluster, place);
		return draw(cluster, node, inMemory);
	}

	/**
	 * Same as above, and warns if the node has logs in other locations, one of which may
	 * be the previous setting.
	 * @param beside locations in the same directory with logs of this node
	 */
	public static NodeIdentity begin(String cluster, NodeId node, Object place, List<Path> beside) {
		if (beside.isEmpty()) {
			return begin(cluster, node, false, place);
		}
		logger.warn(
				"Node {} of cluster {} starts with a new, empty storage in {}, although it has logs in {}. If the"
						+ " setting was changed by mistake, stop the node and restore the setting",
				node, cluster, place, beside);
		return draw(cluster, node, false);
	}

	/**
	 * Creates the identity of new data.
	 * @param inMemory whether the data are lost when the process ends
	 */
	public static NodeIdentity draw(String cluster, NodeId node, boolean inMemory) {
		String drawn = UUID.randomUUID().toString();
		return new NodeIdentity(cluster, node, inMemory ? StorageFactory.IN_MEMORY_ID_PREFIX + drawn : drawn);
	}

	/**
	 * Checks that the data may be used by a node.
	 * @throws StorageIdentityException if they belong to another cluster or node
	 */
	public void check(String cluster, NodeId node) {
		if (!this.cluster.equals(cluster) || !this.node.equals(node)) {
			throw new StorageIdentityException(describe(cluster, node), describe(this.cluster, this.node));
		}
	}

	private static String describe(String cluster, NodeId node) {
		return "cluster %s, node %s".formatted(cluster, node);
	}

	/** Returns the identity in binary format. */
	public byte[] toBytes() {
		ByteWriter out = new ByteWriter(100);
		out.writePayload(Payload.ofText(storedName()));
		out.writeLong(this.node.value());
		out.writePayload(Payload.ofText(this.storageId));
		return out.finish(0);
	}

	/** Reads the result of {@link #toBytes}. */
	public static NodeIdentity of(byte[] bytes) {
		ByteReader in = new ByteReader(bytes, 0, "identity");
		return ofStored(in.readPayload().asText(), new NodeId(in.readLong()), in.readPayload().asText());
	}

}
