package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.omnipaxos.sample.kv.UnpackedSample;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/**
 * The first commands of a new user, from the first line to the last, with the sample of
 * this build. Takes longest, and so runs first.
 */
@Order(1)
@Tag("long")
class GettingStartedIT {

	/** The cluster is started, written to and read. */
	private static final int FIRST_USE = 3;

	/** The last node starts without the options of {@code run-cluster}. */
	private static final Map<String, String> NO_PROXY = Map.of("http_proxy", "", "all_proxy", "", "ALL_PROXY", "",
			"JAVA_TOOL_OPTIONS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");

	/** With the width of the terminal exported, at which {@code ps} cuts lines. */
	private static final Map<String, String> ABSENT_PROXY = Map.of("http_proxy", "http://127.0.0.1:1", "no_proxy", "",
			"NO_PROXY", "", "COLUMNS", "80");

	/** Each command is typed once, so it has to outlast a stall of a node. */
	private static final Map<String, String> PATIENT = Map.of("KV_TIMEOUT", "60s",
			"OMNIPAXOS_REQUESTS_REFUSEWITHOUTQUORUM", "false");

	private static final Pattern KILLS = Pattern.compile("^kill .*node-(\\d)\\.pid");

	private static final Path SAMPLE = Path.of(System.getProperty("sample.jar", ""));

	/** The commands that {@code run-cluster} prints, without running it. */
	private static final Pattern TOLD = Pattern.compile("(?m)(?<=^  )curl .*?(?=  )");

	private static final Pattern TOML = Pattern.compile("(?ms)^```toml\n(.*?)^```");

	private final Path directory = Terminal.emptyDirectory("getting-started");

	@Test
	void everyCommandDoesWhatThePageSays() throws IOException {
		assumeThat(IntStream.rangeClosed(8081, 8084)).as("ports of the nodes").allMatch(GettingStartedIT::isFree);
		Path jar = unpackedSample();
		List<Command> page = Manual.typed(Reader.NEWCOMER, Manual.SAMPLE);
		int build = page.indexOf(page.stream().filter((command) -> command.text().contains(".jar")).findFirst().get());
		try (Terminal behindProxy = terminal(ABSENT_PROXY); Terminal terminal = terminal(NO_PROXY)) {
			assertThat(page.get(0).text()).isEqualTo("./run-cluster");
			List<String> told = TOLD.matcher(behindProxy.type("./run-cluster"))
				.results()
				.map(MatchResult::group)
				.toList();
			// Like a build that runs meanwhile, before it creates a new one.
			Files.delete(jar);
			assertThat(terminal.type("! ./run-cluster")).contains("another one runs here");
			type(terminal, page.subList(1, FIRST_USE));
			assertThat(told).hasSize(5).allSatisfy(behindProxy::type);
			type(terminal, page.subList(FIRST_USE, build));
			Files.createLink(jar, SAMPLE);
			type(terminal, page.subList(build, page.size()));
		}
		assertThat(IntStream.rangeClosed(8081, 8084)).as("nodes have ended").allMatch(GettingStartedIT::isFree);
	}

	private Terminal terminal(Map<String, String> proxy) {
		Map<String, String> environment = new HashMap<>(proxy);
		environment.putAll(PATIENT);
		return new Terminal(this.directory, environment);
	}

	private static void type(Terminal terminal, List<Command> commands) {
		for (Command command : commands) {
			// If the page shows no answer, only the status can reveal a refusal.
			String text = command.output().isEmpty() ? command.text().replaceFirst("^curl ", "curl -f ")
					: command.text();
			assertThat(terminal.type(text)).as(command.text()).contains(command.output());
			// A signal only begins the end of a node, and a reader types more slowly.
			Matcher killed = KILLS.matcher(command.text());
			if (killed.find()) {
				await().until(() -> isFree(8080 + Integer.parseInt(killed.group(1))));
			}
		}
	}

	/**
	 * Creates the directory of a project that was built, and has no data.
	 * @return the executable jar in it
	 */
	private Path unpackedSample() throws IOException {
		Path jar = Launcher.installWithSample(this.directory);
		Matcher toml = TOML.matcher(Files.readString(Manual.ROOT.resolve("docs/reference/properties.md")));
		assertThat(toml.find()).isTrue();
		Files.writeString(this.directory.resolve("sample-kv-app/node2.toml"), toml.group(1));
		List<String> program = UnpackedSample.program();
		Path unpacked = Path.of(program.get(program.size() - 1)).getParent();
		try (Terminal terminal = new Terminal(this.directory, Map.of())) {
			terminal.type("cd sample-kv-app/target && cp -al '%s' app && mv app/classes.jsa app/classes-%s.jsa"
				.formatted(unpacked, Runtime.version()));
		}
		return jar;
	}

	static boolean isFree(int port) {
		try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
			return socket.isBound();
		}
		catch (IOException ex) {
			return false;
		}
	}

}
