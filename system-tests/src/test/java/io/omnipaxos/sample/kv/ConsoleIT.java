package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.omnipaxos.playground.network.LinkCondition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.JavascriptExecutor;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

import org.springframework.web.util.UriUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/**
 * The console in a real browser shows what happens to a cluster, and its buttons work.
 */
@OnSharedCluster
class ConsoleIT {

	private static final Duration PATIENCE = Duration.ofMinutes(1);

	private static ChromeDriver browser;

	@BeforeAll
	static void start() {
		Optional<Path> chromium = program("chromium");
		Optional<Path> driver = program("chromedriver");
		assumeThat(chromium).as("Chromium is not installed (Debian: apt install chromium chromium-driver)").isPresent();
		assumeThat(driver).as("Chromium's driver is not installed (Debian: apt install chromium-driver)").isPresent();
		ChromeOptions options = new ChromeOptions().setBinary(chromium.orElseThrow().toFile());
		options.addArguments("--headless=new", "--disable-gpu", "--disable-quic", "--disable-background-networking",
				"--disable-component-update", "--disable-sync", "--no-first-run", "--no-proxy-server");
		if (System.getProperty("user.name").equals("root")) {
			// Otherwise, Chromium does not start as root.
			options.addArguments("--no-sandbox");
		}
		browser = new ChromeDriver(
				new ChromeDriverService.Builder().usingDriverExecutable(driver.orElseThrow().toFile()).build(),
				options);
	}

	@AfterAll
	static void stop() {
		if (browser != null) {
			browser.quit();
		}
	}

	private static Optional<Path> program(String name) {
		return Stream.of(System.getenv("PATH").split(":"))
			.map((folder) -> Path.of(folder, name))
			.filter(Files::isExecutable)
			.findFirst();
	}

	@Test
	void whatHappensIsSeenAndWhatIsClickedHappens(SampleCluster cluster) throws IOException {
		browser.manage().window().setSize(new Dimension(1200, 900));
		browser.get("http://127.0.0.1:%d/".formatted(cluster.node(1).port()));
		awaitVerdict("leads, and all 3 nodes are up to date");

		SampleNode leader = cluster.leader();
		int gone = cluster.pidOf(leader);
		cluster.links().around(gone, LinkCondition.CUT);
		SampleNode seen = cluster.others(leader).get(0);
		browser.get("http://127.0.0.1:%d/".formatted(seen.port()));
		awaitVerdict("Node %d: unreachable".formatted(gone));
		seen.client().put("during", 1);
		cluster.links().heal();
		// The page shows it as a follower before it knows the ballot that it has to beat.
		assertThat(cluster.leader()).isNotSameAs(leader);
		awaitVerdict("leads, and all 3 nodes are up to date");

		openDialog("[data-do=lead][data-pid='%d']".formatted(gone));
		click("dialog button[value=yes]");
		awaitVerdict("Node %d leads, and all 3 nodes are up to date".formatted(gone));
		openDialog("[data-do=snapshot]");
		click("dialog button[value=yes]");
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(text("#news")).contains("are in a snapshot"));
	}

	@Test
	@Tag("full")
	void anOperatorAnswersAnOrderThatWaits(SampleCluster cluster) throws IOException {
		cluster.node(1).client().stock("book", "2").ok();
		browser.manage().window().setSize(new Dimension(1200, 900));
		browser.get("http://127.0.0.1:%d/#omnipaxos.work".formatted(cluster.node(1).port()));
		awaitVerdict("leads");
		((JavascriptExecutor) browser).executeScript(
				"fetch('/orders/shop-17', { method: 'PUT', body: JSON.stringify({ sku: 'book', quantity: 1 }) })");

		await().atMost(PATIENCE).untilAsserted(() -> assertThat(text(".works tbody")).contains("shop-17", "payment"));
		openDialog(".works [data-do=answer]");
		browser.findElement(By.cssSelector("dialog [name=value]")).sendKeys("receipt 5");
		click("dialog button[value=yes]");
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(text("#news")).contains("The workflow has the answer"));
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(text(".works")).contains("0 waiting"));

		browser.findElement(By.cssSelector(".works [name=prefix]")).sendKeys("shop-1\t");
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(text(".works tbody")).contains("shop-17", "done"));
		clickWhereverItIs(".works [data-steps]");
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(text(".works")).contains("reserve", "payment", "send"));
		openDialog(".works [data-do=retry-all]");
		click("dialog button[value=yes]");
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(text("#news")).contains("Workflows that continue: 0"));
	}

	@Test
	@Tag("full")
	void keysOfUsersStayTextAndAPhoneIsWideEnough(SampleCluster cluster) throws IOException {
		String key = UriUtils.encode("<img src=x onerror=document.title='broken'>", StandardCharsets.UTF_8);
		cluster.node(1).client().put(key, 7).ok();
		browser.manage().window().setSize(new Dimension(500, 900));
		browser.get("http://127.0.0.1:%d/".formatted(cluster.node(1).port()));
		awaitVerdict("leads");

		browser.findElement(By.name("text")).sendKeys("onerror");
		clickWhereverItIs("#entries button.main");

		await().atMost(PATIENCE).untilAsserted(() -> assertThat(text("td.value")).contains("<img src=x"));
		assertThat(browser.getTitle()).doesNotContain("broken");
		assertThat(((JavascriptExecutor) browser)
			.executeScript("return document.documentElement.scrollWidth <= document.documentElement.clientWidth"))
			.isEqualTo(true);
	}

	@Test
	@Tag("full")
	void aNodeIsAddedAndRemovedWhileThePageIsOpen() {
		try (ChangingCluster changing = new ChangingCluster("console-members")) {
			changing.start(UnpackedSample.program(), new ChangingCluster.Configuration(1, "1"), List.of(1, 2),
					"--omnipaxos.transport.secret=what every node of it knows by now");
			changing.node(1).awaitHealthy();
			browser.manage().window().setSize(new Dimension(1200, 900));
			browser.get("http://127.0.0.1:%d/".formatted(changing.node(1).port()));
			awaitState(2, "No vote");

			askFor("add", 2);
			awaitState(2, "Follower");
			askFor("remove", 2);
			awaitState(2, "No vote");
		}
	}

	private static void awaitState(int pid, String state) {
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThat(text(".node[data-pid='%d'] .pill".formatted(pid))).isEqualTo(state));
	}

	private static void askFor(String operation, int pid) {
		openDialog("[data-do=%s]".formatted(operation));
		browser.findElement(By.cssSelector("dialog [name=node]")).sendKeys(Integer.toString(pid));
		click("dialog button[value=yes]");
	}

	private static void awaitVerdict(String text) {
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(text(".verdict")).contains(text));
	}

	/** In one script, as the page may replace an element that was found. */
	private static String text(String selector) {
		return String.valueOf(((JavascriptExecutor) browser)
			.executeScript("return document.querySelector(arguments[0])?.textContent ?? ''", selector));
	}

	/** A click misses its button if the page moves it meanwhile. */
	private static void openDialog(String button) {
		await().atMost(PATIENCE).ignoreExceptions().until(() -> {
			if (text("dialog[open]").isEmpty()) {
				browser.findElement(By.cssSelector(button)).click();
			}
			return !text("dialog[open]").isEmpty();
		});
	}

	/** In one script, as the page may move the button away from a pointer. */
	private static void clickWhereverItIs(String selector) {
		await().atMost(PATIENCE)
			.until(() -> Boolean.TRUE.equals(browser.executeScript(
					"const button = document.querySelector(arguments[0]); button?.click(); return button !== null",
					selector)));
	}

	private static void click(String selector) {
		await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
			WebElement button = browser.findElement(By.cssSelector(selector));
			assertThat(button.isEnabled()).isTrue();
			button.click();
		});
	}

}
