package io.omnipaxos.spring.internal;

/**
 * A bean of this type says that the cluster does not reach beyond this machine. It may be
 * that of a developer or a test, with the name and the database of a deployed cluster.
 */
public interface LocalCluster {

}
