package io.omnipaxos.autoconfigure.internal;

import java.util.List;
import java.util.Locale;

import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.http.Discovery;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * How a node gets its node ID, its voters and its storage. The choice is made here and
 * nowhere else, and becomes a bean. Each mode has a {@link ClusterFormation}, which does
 * what differs.
 */
public enum ClusterMode {

	/** The settings or the application's beans name this node and the first voters. */
	STATIC,

	/** Instances find each other over the network, and choose their voters. */
	NETWORK,

	/** The application's database is the only voter, and all instances share it. */
	DATABASE,

	/** The instances on one machine share a directory, which one of them writes. */
	DIRECTORY,

	/** A test or a training run is a cluster of one node, in memory. */
	TEST;

	/** Property that says how instances without a node ID find each other. */
	public static final String DISCOVERY = "omnipaxos.cluster.discovery";

	static final String PID = "omnipaxos.server.pid";

	static final String CONFIG_FILE = "omnipaxos.config-file";

	private static final String IN_DIRECTORY = "directory";

	/**
	 * Returns the mode of an application.
	 * @param beans its bean definitions, before any mode has added its own
	 * @throws InvalidConfigurationPropertyValueException if they don't fit the mode
	 */
	static ClusterMode of(Environment environment, ConfigurableListableBeanFactory beans) {
		ClusterMode mode = askedFor(environment, Surroundings.of(environment, beans));
		// With such a bean, the setting may have any value.
		if (mode == DATABASE && hasBean(beans, Discovery.class)) {
			return NETWORK;
		}
		boolean ownCluster = hasBean(beans, OmniPaxosConfig.class) || hasBean(beans, Transport.class);
		List<String> replaced = TestDefaults.in(environment);
		if (!replaced.isEmpty()) {
			if (ownCluster) {
				throw new InvalidConfigurationPropertyValueException(replaced.get(0), null,
						"must be set by this test, which can't run alone with a bean of type OmniPaxosConfig or Transport");
			}
			return TEST;
		}
		// A bean for the storage is no reason for a test to join real peers.
		if (mode == TEST && !ownCluster && hasNodeId(environment)
				&& environment instanceof ConfigurableEnvironment settings
				&& new InheritedNode(settings).hasRealPeers()) {
			return TEST;
		}
		boolean ownParts = ownCluster || hasBean(beans, StorageFactory.class);
		// With a formation, they belong to the node of a parent context.
		if (ownParts && mode == DATABASE && !hasBean(beans, ClusterFormation.class)) {
			throw new InvalidConfigurationPropertyValueException(DISCOVERY, discovery(environment),
					"must not be set together with a bean of type OmniPaxosConfig, StorageFactory or Transport, with"
							+ " which the logs would not be in the database. Remove one of them");
		}
		// The other modes only work with all of their own parts.
		return (ownParts && mode != NETWORK) ? STATIC : mode;
	}

	private static boolean hasBean(ListableBeanFactory beans, Class<?> type) {
		return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length > 0;
	}

	/** Returns the mode that the settings ask for. */
	public static ClusterMode askedFor(Environment environment, Surroundings surroundings) {
		if (!TestDefaults.in(environment).isEmpty()) {
			return TEST;
		}
		if (hasNodeId(environment)) {
			boolean isolated = surroundings == Surroundings.TEST && !Surroundings.isTrainingRun()
					&& environment instanceof ConfigurableEnvironment settings && new InheritedNode(settings).isReal();
			return isolated ? TEST : STATIC;
		}
		if (surroundings == Surroundings.TEST
				|| (surroundings == Surroundings.NEAR_TEST && !environment.containsProperty(DISCOVERY))) {
			return TEST;
		}
		if (discovery(environment).equalsIgnoreCase(DATABASE.toString())) {
			return DATABASE;
		}
		return discovery(environment).equalsIgnoreCase(IN_DIRECTORY) ? DIRECTORY : NETWORK;
	}

	static boolean hasNodeId(Environment environment) {
		return environment.containsProperty(PID) || environment.containsProperty(CONFIG_FILE);
	}

	/**
	 * Returns how instances find each other, without the blanks that a variable may have.
	 */
	public static String discovery(Environment environment) {
		return environment.getProperty(DISCOVERY, IN_DIRECTORY).strip();
	}

	/** Returns the name that the manual uses. */
	@Override
	public String toString() {
		return (this == STATIC) ? "fixed node IDs" : name().toLowerCase(Locale.ROOT);
	}

}
