package io.omnipaxos.spring.internal.integration;

import io.omnipaxos.spring.OnLeader;

/** A job that subclasses in other packages inherit, and can't override. */
public abstract class PackageJob {

	@OnLeader
	void work() {
		throw new IllegalStateException("Nothing calls this");
	}

}
