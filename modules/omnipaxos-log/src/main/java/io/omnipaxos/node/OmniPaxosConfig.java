package io.omnipaxos.node;

import java.nio.file.Path;
import java.util.function.Function;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.settings.TomlConfig;

/**
 * The configuration of one server of a cluster. A server that is not among the nodes of
 * the cluster follows its logs without a vote, until it becomes a member.
 *
 * @param cluster settings that are the same on every server; if the members have changed,
 * any previous configuration
 * @param server settings of this server
 */
public record OmniPaxosConfig(ClusterConfig cluster, ServerConfig server) {

	/**
	 * Reads a configuration file of the Rust library, as in its tutorial: the tables
	 * {@code cluster_config} and {@code server_config} with that library's keys and
	 * defaults. {@code logger_file_path} is accepted, but has no effect. An unknown key
	 * is ignored with a warning. {@linkplain OmniPaxosNode#builder A node} has its own
	 * defaults for the timeouts.
	 * @param file file in TOML
	 * @return configuration, with default {@linkplain ServerConfig#limits() limits}
	 * @throws ConfigFileException if the file can't be read, or contains an invalid value
	 */
	public static OmniPaxosConfig fromToml(Path file) {
		return fromToml(file, ServerConfig::of);
	}

	/**
	 * Reads a configuration file of the Rust library, with other defaults.
	 * @param file file in TOML
	 * @param defaults defaults for settings that are not in the file
	 * @return configuration
	 * @throws ConfigFileException if the file can't be read, or contains an invalid value
	 */
	public static OmniPaxosConfig fromToml(Path file, Function<NodeId, ServerConfig> defaults) {
		return TomlConfig.read(file, defaults);
	}

}
