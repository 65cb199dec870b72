package io.omnipaxos.messaging;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.omnipaxos.messaging.Messages.JsonEvent;
import io.omnipaxos.messaging.Presence.Connection;
import org.junit.jupiter.api.Test;

import org.springframework.messaging.Message;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.web.socket.messaging.DefaultSimpUserRegistry;
import org.springframework.web.socket.messaging.SessionConnectedEvent;
import org.springframework.web.socket.messaging.SessionSubscribeEvent;

import static org.assertj.core.api.Assertions.assertThat;

class RemoteConnectionsTests {

	private final AtomicLong now = new AtomicLong();

	private final RemoteConnections remote = new RemoteConnections(this.now::get);

	@Test
	void fullListRepairsAMissedUpdate() {
		update(1, true, "ann");
		update(3, false, "cy");
		assertThat(this.remote.hasGaps()).isTrue();
		assertThat(this.remote.users()).containsOnly("ann", "cy");
		update(4, true, "bob");
		update(5, false, "cy");
		assertThat(this.remote.hasGaps()).isFalse();
		assertThat(this.remote.users()).containsOnly("bob", "cy");
	}

	@Test
	void fullListForAnotherInstanceTakesNoUserOffline() {
		update(1, true, "ann");
		update(2, false, "bob");
		update(3, true, "ann");
		assertThat(this.remote.users()).containsOnly("ann", "bob");
	}

	@Test
	void usersOfASilentInstanceExpire() {
		update(1, true, "ann");
		this.now.set(RemoteConnections.EXPIRY.toNanos());
		assertThat(this.remote.of("ann")).hasSize(1);
		this.now.incrementAndGet();
		assertThat(this.remote.of("ann")).isEmpty();
		update(2, false, "bob");
		assertThat(this.remote.hasGaps()).isTrue();
	}

	@Test
	void manyUsersWithHugeSubscriptionsArriveInSmallMessages() {
		DefaultSimpUserRegistry local = new DefaultSimpUserRegistry();
		for (int i = 0; i < 100; i++) {
			SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create();
			String name = "user" + i;
			headers.setSessionId(name);
			local.onApplicationEvent(new SessionConnectedEvent(this, message(headers), () -> name));
			for (int length : List.of(5000, 100_000)) {
				headers.setSubscriptionId("s" + length);
				headers.setDestination("x".repeat(length));
				local.onApplicationEvent(new SessionSubscribeEvent(this, message(headers)));
			}
		}
		List<JsonEvent> sent = new CopyOnWriteArrayList<>();
		PresenceExchange receiver = new PresenceExchange(new DefaultSimpUserRegistry(), this.remote, sent::add);
		PresenceExchange sender = new PresenceExchange(local, new RemoteConnections(this.now::get),
				((Consumer<JsonEvent>) sent::add).andThen(receiver::receive));
		sender.start();
		assertThat(this.remote.users()).hasSize(100);
		assertThat(this.remote.of("user7").get(0).subscriptions()).containsOnlyKeys("s5000");
		sender.stop();
		assertThat(this.remote.users()).isEmpty();
		assertThat(sent).allMatch((message) -> message.json().length() < 2 * Presence.MAX_LENGTH);
	}

	private static Message<byte[]> message(SimpMessageHeaderAccessor headers) {
		return MessageBuilder.withPayload(new byte[0]).copyHeaders(headers.toMap()).build();
	}

	private void update(long number, boolean full, String user) {
		this.remote.apply(
				new Presence("other", number, full, false, List.of(new Connection(user, user, Map.of())), List.of()));
	}

}
