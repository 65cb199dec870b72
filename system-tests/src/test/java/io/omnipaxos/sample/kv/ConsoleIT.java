package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

import io.omnipaxos.playground.network.LinkCondition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.web.util.UriUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The console in a real browser shows what happens to a cluster, and its buttons work.
 */
@OnSharedCluster
@Tag("full")
class ConsoleIT {

	private static ConsoleBrowser browser;

	@BeforeAll
	static void start() {
		browser = new ConsoleBrowser();
	}

	@AfterAll
	static void stop() {
		if (browser != null) {
			browser.close();
		}
	}

	@Test
	void whatHappensIsSeenAndWhatIsClickedHappens(SampleCluster cluster) throws IOException {
		browser.open(cluster.node(1).port(), "#/protocol", 1200);
		awaitVerdict("leads, and all 3 nodes are up to date");

		SampleNode leader = cluster.leader();
		int gone = cluster.pidOf(leader);
		cluster.links().around(gone, LinkCondition.CUT);
		SampleNode seen = cluster.others(leader).get(0);
		browser.open(seen.port(), "", 1200);
		browser.awaitText(".problems", "UnreachableNode " + gone);
		browser.clickWhereverItIs(".menu [href='#/protocol']");
		awaitVerdict("Node %d: unreachable".formatted(gone));
		seen.client().put("during", 1);
		cluster.links().heal();
		// The page shows it as a follower before it knows the ballot that it has to beat.
		assertThat(cluster.leader()).isNotSameAs(leader);
		awaitVerdict("leads, and all 3 nodes are up to date");

		browser.openDialog("[data-do=lead][data-pid='%d']".formatted(gone));
		browser.click("dialog button[value=yes]");
		awaitVerdict("Node %d leads, and all 3 nodes are up to date".formatted(gone));
		browser.openDialog("[data-do=snapshot]");
		browser.click("dialog button[value=yes]");
		browser.awaitText("#news", "are in a snapshot");
		browser.openDialog("[data-do=trim]");
		browser.type("dialog [name=index]", "1");
		browser.click("dialog button[value=yes]");
		browser.awaitText("#news", "Use the operation 'snapshot' instead");
	}

	@Test
	void theOverviewShowsAWriteAndAKilledLeader(SampleCluster cluster) throws IOException {
		SampleNode leader = cluster.leader();
		int killed = cluster.pidOf(leader);
		SampleNode seen = cluster.others(leader).get(0);
		browser.open(seen.port(), "", 500);
		browser.awaitText(".glance", "Log keyValue", "Node %d leads, and all 3 nodes are up to date".formatted(killed));
		awaitState(killed, "Leader");
		long length = Long.parseLong(browser.text(".glance h2").replaceAll("\\D", ""));

		seen.client().put("seen", 1).ok();
		browser.awaitText(".glance h2", String.format(Locale.ENGLISH, ": %,d entr", length + 1));
		browser.awaitText(".glance", "Decided entries per second");

		leader.kill();
		try {
			awaitState(killed, "Unreachable");
			browser.awaitText(".glance", "leads, and writes continue. Node %d: unreachable".formatted(killed));
			assertThat(browser.fits()).isTrue();
		}
		finally {
			leader.start();
			leader.awaitHealthy();
		}
		browser.awaitText(".glance", "all 3 nodes are up to date");
	}

	@Test
	void anOperatorAnswersAnOrderThatWaits(SampleCluster cluster) throws IOException {
		cluster.node(1).client().stock("book", "2").ok();
		browser.open(cluster.node(1).port(), "#omnipaxos.work", 1200);
		browser.awaitText("h1", "Workflows");
		browser.run("fetch('/orders/shop-17', { method: 'PUT', body: JSON.stringify({ sku: 'book', quantity: 1 }) })");

		browser.type(".works [name=prefix]", "shop-17\t");
		browser.awaitText(".pager", "1 to 1 of 1");
		browser.awaitText(".works tbody", "shop-17", "payment");
		browser.clickWhereverItIs(".works tbody a");
		browser.openDialog(".timeline [data-do=answer]");
		browser.type("dialog [name=value]", "receipt 5");
		browser.click("dialog button[value=yes]");
		browser.awaitText("#news", "The workflow has the answer");
		browser.awaitText("header .pill", "done");
		browser.awaitText(".timeline", "reserve", "payment", "receipt 5", "send");
		browser.clickWhereverItIs(".menu [href='#/']");
		browser.awaitMatch(".tiles", ".*[1-9]\\d* done.*");
	}

	@Test
	void keysOfUsersStayTextAndAPhoneIsWideEnough(SampleCluster cluster) throws IOException {
		String key = UriUtils.encode("<img src=x onerror=document.title='broken'>", StandardCharsets.UTF_8);
		cluster.node(1).client().put(key, 7).ok();
		browser.open(cluster.node(1).port(), "#keyValue", 500);
		awaitVerdict("leads");

		browser.type("[name=text]", "onerror");
		browser.clickWhereverItIs("#entries button.main");

		browser.awaitText("td.value", "<img src=x");
		assertThat(browser.run("return document.title")).asString().doesNotContain("broken");
		assertThat(browser.fits()).isTrue();
	}

	@Test
	void aNodeIsAddedAndRemovedWhileThePageIsOpen() {
		try (ChangingCluster changing = new ChangingCluster("console-members")) {
			changing.start(UnpackedSample.program(), new ChangingCluster.Configuration(1, "1"), List.of(1, 2),
					"--omnipaxos.transport.secret=what every node of it knows by now");
			changing.node(1).awaitHealthy();
			browser.open(changing.node(1).port(), "#/protocol", 1200);
			awaitState(2, "No vote");

			askFor("add", 2);
			// A busy machine may elect it at once.
			awaitState(2, "Follower|Leader");
			askFor("remove", 2);
			awaitState(2, "No vote");
		}
	}

	private static void awaitState(int pid, String state) {
		browser.awaitMatch(".node[data-pid='%d'] .pill".formatted(pid), state);
	}

	private static void askFor(String operation, int pid) {
		browser.openDialog("[data-do=%s]".formatted(operation));
		browser.type("dialog [name=node]", Integer.toString(pid));
		browser.click("dialog button[value=yes]");
	}

	private static void awaitVerdict(String text) {
		browser.awaitText(".verdict", text);
	}

}
