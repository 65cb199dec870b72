package io.omnipaxos.messaging;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.messaging.Messages.JsonEvent;
import io.omnipaxos.messaging.News.Headline;
import io.omnipaxos.messaging.News.Sequel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.messaging.converter.StringMessageConverter;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.messaging.simp.user.SimpSubscription;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.messaging.WebSocketStompClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
@OmniPaxosTest(classes = Chat.class, web = true, properties = "server.address=127.0.0.1")
class MessagingTests {

	private final TestCluster cluster;

	private final List<Browser> browsers = new ArrayList<>();

	private final TransactionTemplate transactions = new TransactionTemplate(
			new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));

	MessagingTests(TestCluster cluster) {
		this.cluster = cluster;
	}

	@AfterEach
	void disconnect() {
		// Listeners may be behind the log, and would deliver into the next test.
		publish("last");
		this.cluster.running()
			.forEach((node) -> await().until(() -> headlines(node).contains(new Headline("last", 1))));
		this.browsers.forEach((browser) -> browser.session.disconnect());
		this.cluster.running().forEach((node) -> headlines(node).clear());
	}

	@Test
	void topicReachesAllInstancesOnceInOrderWithItsHeaders() {
		List<Browser> all = List.of(browser(1, "ann"), browser(2, "bob"), browser(3, "cy"));
		template(1).convertAndSend("/topic/news", (Object) "first", Map.<String, Object>of("mark", "*"));
		List<String> numbers = IntStream.range(0, 50).mapToObj(Integer::toString).toList();
		numbers.forEach((number) -> template(1).convertAndSend("/topic/news", number));
		all.forEach(
				(browser) -> browser.gets(Stream.concat(Stream.of("first*"), numbers.stream()).toArray(String[]::new)));
	}

	@Test
	void mappingRunsOnceAndClientsReachTopics() {
		Browser sender = browser(1, "ann");
		Browser other = browser(2, "bob");
		sender.session.send("/app/shout", "hey");
		sender.session.send("/topic/news", "direct");
		other.gets("hey!", "direct");
		sender.gets("hey!", "direct");
	}

	@Test
	void userGetsAMessageAtAllInstancesAndAReplyOnlyInTheAskingSession() {
		Browser asking = browser(1, "ann");
		Browser tab = browser(2, "ann");
		Browser other = browser(2, "bob");
		asking.session.send("/app/ask", "why");
		asking.gets("why?");
		template(1).convertAndSendToUser("ann", "/queue/own", "private");
		// Spring queues the messages to a user, so one to a topic could overtake them.
		List.of(asking, tab).forEach((browser) -> browser.gets("private"));
		template(1).convertAndSend("/topic/news", "end");
		List.of(asking, tab, other).forEach((browser) -> browser.gets("end"));
	}

	@Test
	void registryHasTheUsersOfAllInstancesUntilTheyDisconnect() {
		List<Browser> tabs = List.of(browser(1, "fay"), browser(2, "fay"));
		this.cluster.running().forEach((node) -> await().untilAsserted(() -> {
			assertThat(registry(node).getUsers()).filteredOn((user) -> user.getName().equals("fay"))
				.singleElement()
				.satisfies((user) -> assertThat(user.getSessions()).hasSize(2))
				.satisfies((user) -> assertThat(user.getPrincipal().getName()).isEqualTo("fay"));
			assertThat(registry(node).findSubscriptions((any) -> any.getSession().getUser().getName().equals("fay")))
				.map(SimpSubscription::getDestination)
				.containsExactlyInAnyOrder("/topic/news", "/topic/news", "/user/queue/own", "/user/queue/own");
		}));
		tabs.forEach((tab) -> tab.session.disconnect());
		this.browsers.clear();
		await().until(() -> registry(3).getUserCount() == 0);
	}

	@Test
	void usersOfAStoppingInstanceGoOfflineAndAStartingOneGetsThoseOfTheOthers() {
		browser(3, "hal");
		this.browsers.clear();
		browser(1, "gus");
		await().until(() -> registry(1).getUser("hal") != null);
		this.cluster.bean(3, UserRegistrySharing.class).stop();
		await().until(() -> registry(1).getUser("hal") == null);
		this.cluster.restart(3);
		await().until(() -> registry(3).getUser("gus") != null);
	}

	@Test
	void mappingReachesAnotherUserAtAllInstances() {
		Browser sender = browser(1, "ann");
		List<Browser> tabs = List.of(browser(1, "bob"), browser(2, "bob"));
		sender.session.send("/app/tell/bob", "psst");
		tabs.forEach((tab) -> tab.gets("psst"));
	}

	@Test
	void sessionIsReachedByItsIdFromAnotherInstance() {
		Browser browser = browser(1, "dee");
		String id = this.cluster.bean(1, SimpUserRegistry.class).getUser("dee").getSessions().iterator().next().getId();
		for (long node = 1; node <= 2; node++) {
			SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create();
			headers.setSessionId(id);
			headers.setLeaveMutable(true);
			template(node).convertAndSendToUser(id, "/queue/own", "from " + node, headers.getMessageHeaders());
			browser.gets("from " + node);
		}
	}

	/** The sender can't tell a session elsewhere from one that has ended. */
	@Test
	void sessionIdBesideAUserNameOnlyCountsAtTheInstanceOfTheSession() {
		Browser named = browser(1, "eve");
		String id = this.cluster.bean(1, SimpUserRegistry.class).getUser("eve").getSessions().iterator().next().getId();
		Browser tab = browser(3, "eve");
		await().until(() -> registry(2).getUser("eve") != null && registry(2).getUser("eve").getSession(id) != null);
		for (long node = 1; node <= 2; node++) {
			SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create();
			headers.setSessionId(id);
			headers.setLeaveMutable(true);
			template(node).convertAndSendToUser("eve", "/queue/own", "from " + node, headers.getMessageHeaders());
			named.gets("from " + node);
		}
		tab.gets("from 2");
	}

	@Test
	void interceptorOfTheBrokerChannelRunsOnlyAtTheSender() {
		List<Browser> all = List.of(browser(1, "ann"), browser(2, "bob"));
		template(1).convertAndSend("/topic/news", "sign this");
		all.forEach((browser) -> browser.gets("sign this, signed"));
	}

	@Test
	void messageThatAnInterceptorKeepsFromTheBrokerReachesNoInstance() {
		Browser sender = browser(1, "ann");
		Browser other = browser(2, "bob");
		sender.session.send("/topic/news", "forbidden");
		browser(1, "cy").session.send("/topic/news", "allowed");
		other.gets("allowed");
	}

	@Test
	void eventIsSentAlthoughAListenerOfItsSenderFails() {
		News sender = this.cluster.bean(1, News.class);
		sender.failing = true;
		assertThatIllegalStateException().isThrownBy(() -> publish("refused here"));
		sender.failing = false;
		publish("cut within an emoji \ud83d");
		awaitHeadlines(2, "refused here", "cut within an emoji \ud83d");
	}

	@Test
	void localMessagesNeedNoMajorityAndFollowWhenItIsBack() {
		Browser local = browser(1, "ann");
		Browser remote = browser(2, "bob");
		this.cluster.isolate(1);
		template(1).convertAndSend("/topic/news", "alone");
		local.gets("alone");
		this.cluster.heal();
		remote.gets("alone");
	}

	@Test
	void eventIsSentAfterACommitAndNotAfterARollback() {
		this.transactions.executeWithoutResult((transaction) -> {
			publish("rolled back");
			transaction.setRollbackOnly();
		});
		this.transactions.executeWithoutResult((transaction) -> {
			publish("committed");
			CompletableFuture.runAsync(() -> publish("meanwhile")).join();
		});
		awaitHeadlines(2, "meanwhile", "committed");
		assertThat(headlines(1)).hasSize(3);
	}

	@Test
	void eventOfATransactionalListenerFollowsThoseOfItsTransaction() {
		this.transactions.executeWithoutResult((transaction) -> {
			this.cluster.context(1).publishEvent(new Sequel("third"));
			publish("first");
			publish("second");
		});
		awaitHeadlines(1, "first", "second", "third");
		awaitHeadlines(2, "first", "second", "third");
	}

	@Test
	void eventOfANewTransactionFollowsEarlierOnesOfItsThread() {
		this.transactions.executeWithoutResult((transaction) -> {
			publish("first");
			within(Propagation.REQUIRES_NEW, (inner) -> publish("second"));
			publish("third");
		});
		awaitHeadlines(2, "first", "second", "third");
	}

	@Test
	void eventsOfCallbacksFollowThoseOfTheirTransaction() {
		this.transactions.executeWithoutResult((transaction) -> {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public int getOrder() {
					return HIGHEST_PRECEDENCE;
				}

				@Override
				public void afterCommit() {
					publish("second");
					within(Propagation.REQUIRES_NEW, (inner) -> publish("third"));
				}

				@Override
				public void afterCompletion(int status) {
					publish("fourth");
				}

			});
			publish("first");
		});
		awaitHeadlines(2, "first", "second", "third", "fourth");
	}

	/** As a transactional listener does that calls a transactional method. */
	@Test
	void eventOfAMethodThatJoinsACompletedTransactionIsSentUnlessItFails() {
		this.transactions.executeWithoutResult((transaction) -> TransactionSynchronizationManager
			.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCompletion(int status) {
					within(Propagation.REQUIRED, (joined) -> publish("joined"));
					within(Propagation.REQUIRED, (joined) -> {
						publish("rolled back");
						joined.setRollbackOnly();
					});
				}

			}));
		publish("end");
		await().until(() -> headlines(2).contains(new Headline("end", 1)));
		assertThat(headlines(2)).map(Headline::text).containsExactly("joined", "end");
	}

	@Test
	void eventOfANewTransactionIsSentAlthoughTheOuterOneIsRolledBack() {
		this.transactions.executeWithoutResult((transaction) -> {
			publish("rolled back");
			within(Propagation.REQUIRES_NEW, (inner) -> publish("committed"));
			transaction.setRollbackOnly();
		});
		awaitHeadlines(2, "committed");
	}

	@Test
	void eventIsNotSentAfterARollbackToAnEarlierSavepoint() {
		Consumer<TransactionStatus> failing = (nested) -> {
			publish("rolled back");
			within(Propagation.NESTED, (inner) -> publish("rolled back with it"));
			nested.setRollbackOnly();
		};
		this.transactions.executeWithoutResult((transaction) -> {
			within(Propagation.NESTED, failing);
			publish("first");
			within(Propagation.NESTED, (nested) -> publish("second"));
			within(Propagation.NESTED, failing);
			publish("third");
		});
		awaitHeadlines(2, "first", "second", "third");
	}

	@Test
	void instanceThatStartsGetsNoOldEvents() {
		publish("old");
		awaitHeadlines(3, "old");
		this.cluster.restart(3);
		publish("new");
		awaitHeadlines(3, "new");
	}

	@Test
	void oldLargeAndFailingMessagesAreCountedAndNeverLogged(CapturedOutput output) {
		Broadcast sender = this.cluster.bean(1, Broadcast.class);
		Broadcast receiver = this.cluster.bean(2, Broadcast.class);
		sender.send(new JsonEvent(Headline.class.getName(), "{\"text\":\"confidential\",\"number\":-1}"));
		sender.send(new JsonEvent(Headline.class.getName(), "confidential"));
		sender.send(new JsonEvent("of.another.Release", "{}"));
		publish("confidential".repeat(100_000));
		publish("end");
		awaitHeadlines(2, "end");
		assertThat(List.of(sender.dropped(), receiver.dropped())).containsExactly(1L, 2L);
		MeterRegistry meters = new SimpleMeterRegistry();
		this.cluster.bean(2, MessagingMetrics.class).bindTo(meters);
		assertThat(meters.get("omnipaxos.messaging.dropped").functionCounter().count()).isEqualTo(2);
		assertThat(output).contains("max-entry-size", "its delivery has failed").doesNotContain("confidential");
	}

	private void within(Propagation propagation, Consumer<TransactionStatus> steps) {
		TransactionTemplate inner = new TransactionTemplate(this.transactions.getTransactionManager());
		inner.setPropagationBehavior(propagation.value());
		inner.executeWithoutResult(steps);
	}

	private void publish(String text) {
		this.cluster.context(1).publishEvent(new Headline(text, 1));
	}

	private void awaitHeadlines(long node, String... texts) {
		await().untilAsserted(() -> assertThat(headlines(node)).map(Headline::text).containsExactly(texts));
	}

	private List<Headline> headlines(long node) {
		return this.cluster.bean(node, News.class).received;
	}

	private SimpUserRegistry registry(long node) {
		return this.cluster.bean(node, SimpUserRegistry.class);
	}

	private SimpMessagingTemplate template(long node) {
		return this.cluster.bean(node, SimpMessagingTemplate.class);
	}

	private Browser browser(long node, String user) {
		Browser browser = new Browser(this.cluster.context(node).getEnvironment().getProperty("local.server.port"),
				user);
		this.browsers.add(browser);
		return browser;
	}

	private static final class Browser extends StompSessionHandlerAdapter {

		private final List<String> received = new CopyOnWriteArrayList<>();

		private final StompSession session;

		Browser(String port, String user) {
			StandardWebSocketClient sockets = new StandardWebSocketClient();
			// By default, Tomcat's client waits five seconds for a handshake.
			sockets.setUserProperties(Map.of("org.apache.tomcat.websocket.IO_TIMEOUT_MS", "60000"));
			WebSocketStompClient client = new WebSocketStompClient(sockets);
			client.setMessageConverter(new StringMessageConverter());
			this.session = client.connectAsync("ws://127.0.0.1:%s/ws?%s".formatted(port, user), this).join();
			this.session.subscribe("/topic/news", this);
			this.session.subscribe("/user/queue/own", this);
			this.session.send("/app/ask", "subscribed");
			gets("subscribed?");
		}

		@Override
		public Type getPayloadType(StompHeaders headers) {
			return String.class;
		}

		@Override
		public void handleFrame(StompHeaders headers, Object payload) {
			this.received.add(payload + Objects.toString(headers.getFirst("mark"), ""));
		}

		void gets(String... messages) {
			await().untilAsserted(() -> assertThat(this.received).containsExactly(messages));
			this.received.clear();
		}

	}

}
