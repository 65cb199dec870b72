package com.example.seats;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.state.Replicated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
@OmniPaxosTest(nodes = 1, web = true, properties = { "server.address=127.0.0.1",
		"spring.sql.init.schema-locations=classpath:com/example/seats/schema.sql" })
class WatchTests {

	@Test
	void aClientGetsTheBookingsFromNowOn(TestCluster cluster) throws Exception {
		Replicated<Seats> seats = cluster.replicated(1, Seats.class);
		seats.submit(new Seats.Book("A1", "Ada")).join();

		try (Stream<String> lines = get(cluster, "/bookings")) {
			seats.submit(new Seats.Book("A2", "Grace")).join();
			assertThat(lines.filter((line) -> line.startsWith("data")).findFirst()).contains("data: A2");
		}
	}

	@Test
	void anExportContinuesAtItsPosition(TestCluster cluster) {
		Replicated<Seats> seats = cluster.replicated(1, Seats.class);
		Export export = new Export();
		for (String seat : List.of("B1", "B2")) {
			seats.submit(new Seats.Book(seat, "Ada")).join();
			Subscription subscription = seats.watchEvents(Seats.Booked.class, export.position(), (entry, position) -> {
				if (!(entry instanceof LogEntry.Decided<Seats.Booked> booked)) {
					throw new IllegalStateException("The export has missed events");
				}
				export.save(booked.value(), position);
			});
			subscription.read(export::position).join();
			subscription.close();
		}

		assertThat(export.seats).endsWith("B1", "B2").doesNotHaveDuplicates();
	}

	private static Stream<String> get(TestCluster cluster, String path) throws Exception {
		String port = cluster.context(1).getEnvironment().getProperty("local.server.port");
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
		return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofLines()).body();
	}

	private static final class Export {

		private final List<String> seats = new ArrayList<>();

		private String position = "";

		String position() {
			return this.position;
		}

		void save(Seats.Booked booked, String next) {
			this.seats.add(booked.seat());
			this.position = next;
		}

	}

}
