package io.omnipaxos.sample.kv;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.sample.store.Orders;
import io.omnipaxos.sample.store.Orders.Order;
import io.omnipaxos.sample.store.StoreApplication;
import io.omnipaxos.sample.store.StoreApplication.Sales;
import io.omnipaxos.test.internal.DatabaseServer;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkFailedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * An operator looks at an instance that was started after another one has run into
 * trouble. They only share a database.
 */
@Tag("long")
@ResourceLock(ManifestTests.LOGGING)
class ConsoleOnDatabaseIT {

	private static final String MARKUP = "<img src=x>&ü#?%";

	@Test
	void anOperatorFindsAndClearsWhatAnotherInstanceHasFailedAt() {
		assumeTrue(DatabaseServer.hasPostgreSql(), "PostgreSQL is not installed on this machine");
		String url = DatabaseServer.untilExit(DatabaseServer::postgreSql).url();
		try (ConsoleBrowser browser = new ConsoleBrowser(); ConfigurableApplicationContext first = run(url)) {
			causeTrouble(first);
			OmniPaxosNode node = first.getBean(OmniPaxosNode.class);
			try (ConfigurableApplicationContext second = run(url)) {
				browser.open(second.getEnvironment().getRequiredProperty("local.server.port", Integer.class), "", 500);
				findsTheLine(browser, node.nameOf(node.config().server().pid()));
				followsAParentToItsStuckChild(browser);
				cancelsACause(browser);
				seesJobsAndEffects(browser);
				pausesAMethodAndRunsItsSchedule(browser);
			}
		}
	}

	private static void causeTrouble(ConfigurableApplicationContext instance) {
		DurableWork work = instance.getBean(DurableWork.class);
		for (String id : List.of("order-1", "order-2")) {
			work.start(id, Orders::fulfil, new Order(MARKUP, "NO")).join();
			assertThat(work.result(id, String.class)).failsWithin(Duration.ofMinutes(2))
				.withThrowableThat()
				.withCauseInstanceOf(WorkFailedException.class);
		}
		work.start(MARKUP, Orders::fulfil, new Order(MARKUP, "DE")).join();
		instance.<Replicated<Sales>>getBeanProvider(ResolvableType.forClassWithGenerics(Replicated.class, Sales.class))
			.getObject()
			.submit(new Sales.Sell())
			.join();
	}

	private static void findsTheLine(ConsoleBrowser browser, String instance) {
		browser.awaitText(".verdict.bad", "4 failed, 1 stuck");
		browser.clickWhereverItIs(".cause .reason");
		browser.awaitText(".exception mark", "Orders.withTax(Orders.java:");
		browser.awaitText(".exception", "NullPointerException", instance, "4 workflows fail here");
		browser.awaitText("pre.value", MARKUP);
		assertThat(browser.fits()).isTrue();
	}

	private static void followsAParentToItsStuckChild(ConsoleBrowser browser) {
		browser.clickWhereverItIs(".menu [href='#/workflows']");
		browser.awaitText(".works tbody", "blocked");
		assertThat(browser.fits()).isTrue();
		browser.clickWhereverItIs("[data-title=Reason] a");
		browser.awaitText(".exception", "The bank has not answered for " + MARKUP);
		browser.awaitText(".facts", "Stuck for", "in 3 days", "Parent" + MARKUP);
		browser.awaitText("main .two", "Progress: cents", "1190");
		assertThat(browser.text("[data-do=answer]")).isEmpty();
	}

	private static void cancelsACause(ConsoleBrowser browser) {
		browser.clickWhereverItIs(".menu [href='#/']");
		browser.openDialog(".cause [data-do=cancel-all]");
		browser.awaitText("dialog [autofocus]", "No");
		browser.awaitText("dialog", "Cancel 4 workflows?");
		browser.click("dialog button[value=yes]");
		browser.awaitText(".verdict", "Workflows: 1 stuck.");
		browser.clickWhereverItIs(".menu [href='#/workflows']");
		browser.awaitText("main", "Operations", "cancel-all");
		assertThat(browser.fits()).isTrue();
	}

	private static void seesJobsAndEffects(ConsoleBrowser browser) {
		browser.clickWhereverItIs(".menu [href='#/jobs']");
		browser.awaitText("main", "closeTheDay", "0 0 3 * * *", "orders.takeStock", "0 0 4 1 1 *");
		browser.clickWhereverItIs(".menu [href='#/listeners']");
		browser.awaitText("main", "revenue", "receipts", "1 event");
		browser.openDialog("[data-do=pause][data-listener=receipts]");
		browser.click("dialog button[value=yes]");
		browser.clickWhereverItIs(".menu [href='#/']");
		browser.awaitText(".problems", "paused", "The effect receipts");
		browser.clickWhereverItIs(".menu [href='#/states']");
		browser.awaitText("tbody", "sales", "running");
		browser.clickWhereverItIs(".menu [href='#/instances']");
		browser.awaitText("tbody", "healthy", "running");
	}

	private static void pausesAMethodAndRunsItsSchedule(ConsoleBrowser browser) {
		browser.clickWhereverItIs(".menu [href='#/workflows']");
		browser.openDialog("[data-do=pause][data-method='orders.takeStock']");
		browser.click("dialog button[value=yes]");
		browser.awaitText(".methods", "paused");
		browser.clickWhereverItIs(".menu [href='#/jobs']");
		browser.openDialog("[data-do=run-now]");
		browser.click("dialog button[value=yes]");
		browser.clickWhereverItIs(".menu [href='#/']");
		browser.awaitText("main", "The method orders.takeStock", "1 queued", "2 scheduled jobs");
		browser.clickWhereverItIs("[data-do=resume]");
		browser.awaitText("main", "In the last hour: 1 done");
	}

	/** On another thread, because an application in a test ignores its discovery. */
	private static ConfigurableApplicationContext run(String url) {
		SpringApplicationBuilder application = new SpringApplicationBuilder(StoreApplication.class).properties(
				"spring.config.name=none", "spring.application.name=store", "server.address=127.0.0.1", "server.port=0",
				"omnipaxos.cluster.discovery=database", "omnipaxos.storage.jdbc.initialize-schema=always",
				"spring.datasource.url=" + url, "spring.datasource.username=postgres",
				"management.endpoints.web.exposure.include=*", "management.endpoints.access.default=unrestricted",
				"omnipaxos.console.enabled=true", "omnipaxos.console.show-entries=true");
		return CompletableFuture.supplyAsync(application::run, (task) -> new Thread(task).start()).join();
	}

}
