package io.omnipaxos.sample.kv;

import io.omnipaxos.sample.faults.FullApplication;

/** The processes of a cluster of {@link FullApplication}, which come and go. */
interface Pods {

	Chronicle chronicle();

	/** Returns the service for clients. It keeps ended pods until others are ready. */
	LoadBalancer service();

	/** Returns a pod by the number with which it writes to the ledger. */
	SampleNode pod(int number);

	/** Returns the output of all pods, also of ended ones. */
	String output();

}
