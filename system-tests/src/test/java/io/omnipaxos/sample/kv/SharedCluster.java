package io.omnipaxos.sample.kv;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * One cluster of three nodes for all tests that need healthy nodes, because starting one
 * takes longer than using it. Its links can be disturbed. It may contain data of earlier
 * tests, and ends after the last one.
 * <p>
 * Tests with the tag {@code long} run alone and measure times, so they get a cluster with
 * the default timeouts.
 */
class SharedCluster implements ParameterResolver {

	private static final Namespace NAMESPACE = Namespace.create(SharedCluster.class);

	/**
	 * Outlast a stall of a node: by default, the leader changes after half a second, and
	 * a node without a majority refuses requests after one.
	 */
	private static final String[] PATIENT = { "--omnipaxos.election-timeout=2s", "--kv.timeout=9s",
			"--omnipaxos.shutdown.hand-over-timeout=10s", "--omnipaxos.transport.close-timeout=5s" };

	/** A constructor gets the cluster for the tags of its test. */
	@Override
	public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
		return ExtensionContextScope.TEST_METHOD;
	}

	@Override
	public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
		return parameter.getParameter().getType() == SampleCluster.class;
	}

	/** Restores links and nodes after the previous test. */
	@Override
	public SampleCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
		boolean timed = context.getTags().contains("long");
		SampleCluster cluster = context.getStore(StoreScope.LAUNCHER_SESSION, NAMESPACE)
			.computeIfAbsent(timed,
					(key) -> timed ? SampleCluster.cuttable("shared-timed") : SampleCluster.cuttable("shared", PATIENT),
					SampleCluster.class);
		cluster.links().heal();
		cluster.start();
		return cluster;
	}

}
