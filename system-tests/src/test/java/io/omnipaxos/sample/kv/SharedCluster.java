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
 */
class SharedCluster implements ParameterResolver {

	private static final Namespace NAMESPACE = Namespace.create(SharedCluster.class);

	@Override
	public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
		return parameter.getParameter().getType() == SampleCluster.class;
	}

	/** Restores links and nodes after the previous test. */
	@Override
	public SampleCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
		SampleCluster cluster = context.getStore(StoreScope.LAUNCHER_SESSION, NAMESPACE)
			.computeIfAbsent(SampleCluster.class, (key) -> SampleCluster.cuttable("shared"), SampleCluster.class);
		cluster.links().heal();
		cluster.start();
		return cluster;
	}

}
