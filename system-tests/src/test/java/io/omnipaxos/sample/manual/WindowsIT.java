package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/**
 * A newcomer's tour with a JDK for Windows, under Wine. That shows what the JDK does
 * differently there, but Wine is not Windows.
 */
@Tag("long")
@EnabledIfEnvironmentVariable(named = "WINDOWS_JDK", matches = ".+",
		disabledReason = "needs Wine, and a JDK for Windows in WINDOWS_JDK")
class WindowsIT {

	private static final String LAUNCHER = "wine cmd /c run-cluster.cmd";

	private static final String READ = "curl -f --noproxy '*' http://127.0.0.1:8083/kv/answer";

	private static final Pattern KILL = Pattern.compile("taskkill /F /PID \\d+");

	private final Path directory = Terminal.emptyDirectory("on windows");

	private final Map<String, String> environment = Map.of("WINEPREFIX", Terminal.emptyDirectory("wine").toString(),
			"WINEDEBUG", "-all", "WINEDLLOVERRIDES", "mscoree,mshtml=", "KV_TIMEOUT", "60s",
			"OMNIPAXOS_REQUESTS_REFUSEWITHOUTQUORUM", "false", "JAVA_HOME",
			"Z:" + Path.of(System.getenv("WINDOWS_JDK")).toAbsolutePath().toString().replace('/', '\\'));

	@Test
	void theLauncherStartsAClusterAndRestartsAKilledNode() throws IOException {
		assumeThat(IntStream.rangeClosed(8081, 8083)).as("ports of the nodes").allMatch(GettingStartedIT::isFree);
		Launcher.installWithSample(this.directory);
		try (Terminal terminal = new Terminal(this.directory, this.environment)) {
			try {
				terminal.type("wine winecfg -v win10");
				Matcher kill = KILL.matcher(terminal.type(LAUNCHER));
				assertThat(kill.find()).isTrue();
				assertThat(terminal.type("! " + LAUNCHER)).contains("another one runs here");

				terminal.type("wine " + kill.group());
				await().until(() -> GettingStartedIT.isFree(8083));
				terminal.type("curl -f --noproxy '*' -X PUT -d 42 http://127.0.0.1:8081/kv/answer");
				terminal.type(LAUNCHER + " restart 3");
				assertThat(terminal.type(READ)).contains("\"value\":42");

				assertThat(terminal.type(LAUNCHER + " restart")).contains("node 1", "node 2", "node 3");
				assertThat(terminal.type(READ)).contains("\"value\":42");
			}
			finally {
				// One of those links leads to the root, which a search for logs would
				// walk.
				terminal.type("wineserver -k; wineserver -w; rm -r \"$WINEPREFIX/dosdevices\"");
			}
		}
	}

}
