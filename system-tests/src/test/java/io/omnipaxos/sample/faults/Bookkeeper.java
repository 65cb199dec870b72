package io.omnipaxos.sample.faults;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.spring.OnLeader;

import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Increases a counter in a ledger outside of the cluster, by reading and then writing. If
 * two did this at the same time, counts would be lost.
 */
class Bookkeeper {

	private static final int OK = 200;

	private final HttpClient http = HttpClient.newHttpClient();

	private final URI ledger;

	Bookkeeper(OmniPaxosNode node, Environment environment) {
		this.ledger = URI.create("%s/%s/".formatted(environment.getRequiredProperty("ledger.url"),
				environment.getProperty("ledger.writer", Long.class, node.config().server().pid().value())));
	}

	@OnLeader
	@Scheduled(fixedDelay = 50)
	void count(ClusterLock lock) throws IOException, InterruptedException {
		HttpRequest.Builder request = HttpRequest.newBuilder(this.ledger.resolve(Long.toString(lock.token())));
		HttpResponse<String> last = this.http.send(request.build(), HttpResponse.BodyHandlers.ofString());
		if (last.statusCode() == OK) {
			String next = Integer.toString(Integer.parseInt(last.body()) + 1);
			this.http.send(request.PUT(HttpRequest.BodyPublishers.ofString(next)).build(),
					HttpResponse.BodyHandlers.discarding());
		}
	}

}
