package io.omnipaxos.sample.faults;

import io.omnipaxos.sample.kv.KeyValueApplication;

import org.springframework.boot.SpringApplication;

/** The sample with a lock, scheduled commands, a durable method and two releases. */
public final class FullApplication {

	private FullApplication() {
	}

	public static void main(String[] args) {
		new SpringApplication(KeyValueApplication.class, TimedWork.class, Chains.class, ChainController.class,
				NextRelease.class)
			.run(args);
	}

}
