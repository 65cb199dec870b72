package io.omnipaxos.benchmarks.store.app;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The store of the README and the same store with SQL, each on its own log. They share a
 * process, so that the code which they have in common is only compiled once.
 */
@SpringBootApplication
public class StoreApplication {

	public static void main(String[] args) {
		SpringApplication.run(StoreApplication.class, args);
	}

}
