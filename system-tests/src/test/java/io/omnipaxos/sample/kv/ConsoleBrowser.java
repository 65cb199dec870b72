package io.omnipaxos.sample.kv;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/** Chromium on the console. The test is skipped if that is not installed. */
final class ConsoleBrowser implements AutoCloseable {

	private final ChromeDriver browser;

	ConsoleBrowser() {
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
		this.browser = new ChromeDriver(
				new ChromeDriverService.Builder().usingDriverExecutable(driver.orElseThrow().toFile()).build(),
				options);
	}

	private static Optional<Path> program(String name) {
		return Stream.of(System.getenv("PATH").split(":"))
			.map((folder) -> Path.of(folder, name))
			.filter(Files::isExecutable)
			.findFirst();
	}

	/** Other tests run in this JVM, and their threads may throw. */
	private static ConditionFactory patiently() {
		return await().dontCatchUncaughtExceptions().atMost(Duration.ofMinutes(2));
	}

	void open(int port, String fragment, int width) {
		this.browser.manage().window().setSize(new Dimension(width, 900));
		// A change of the fragment alone would leave the previous page for a moment.
		this.browser.get("about:blank");
		this.browser.get("http://127.0.0.1:%s/actuator/omnipaxos/console%s".formatted(port, fragment));
	}

	Object run(String script) {
		return this.browser.executeScript(script);
	}

	/** Returns whether the page is no wider than the window. */
	boolean fits() {
		return Boolean.TRUE
			.equals(run("return document.documentElement.scrollWidth <= document.documentElement.clientWidth"));
	}

	void type(String selector, String keys) {
		patiently().ignoreExceptions()
			.untilAsserted(() -> this.browser.findElement(By.cssSelector(selector)).sendKeys(keys));
	}

	void awaitMatch(String selector, String pattern) {
		patiently().untilAsserted(() -> assertThat(text(selector)).as(selector).matches(pattern));
	}

	void awaitText(String selector, String... parts) {
		patiently().untilAsserted(() -> assertThat(text(selector)).as(selector).contains(parts));
	}

	/** In one script, as the page may replace an element that was found. */
	String text(String selector) {
		return String.valueOf(
				this.browser.executeScript("return document.querySelector(arguments[0])?.textContent ?? ''", selector));
	}

	/** A click misses its button if the page moves it meanwhile. */
	void openDialog(String button) {
		patiently().ignoreExceptions().until(() -> {
			if (text("dialog[open]").isEmpty()) {
				this.browser.findElement(By.cssSelector(button)).click();
			}
			return !text("dialog[open]").isEmpty();
		});
	}

	/** In one script, as the page may move the button away from a pointer. */
	void clickWhereverItIs(String selector) {
		patiently().until(() -> Boolean.TRUE.equals(this.browser.executeScript(
				"const button = document.querySelector(arguments[0]); button?.click(); return button !== null",
				selector)));
	}

	void click(String selector) {
		patiently().ignoreExceptions().untilAsserted(() -> {
			WebElement button = this.browser.findElement(By.cssSelector(selector));
			assertThat(button.isEnabled()).isTrue();
			button.click();
		});
	}

	@Override
	public void close() {
		this.browser.quit();
	}

}
