package io.omnipaxos.storage;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Replaces a test with a power failure, which is not possible. The system calls of a
 * writing process show that each {@code write} only returns after its data were synced.
 * Requires {@code strace}. PostgreSQL syncs in its server, whose settings are checked
 * instead.
 */
@Tag("full")
class SyncTests {

	private static final int WRITES = 30;

	private static final Pattern FORCE = Pattern.compile("f(data)?sync\\(.*");

	private static final Pattern DATA = Pattern.compile("(pwrite64|write|writev|pwritev)\\(\\d+<([^>]*)>.*");

	/** Each write to such a file syncs itself. */
	private static final Pattern OPENED_SYNCING = Pattern.compile("openat\\([^\"]*\"([^\"]*)\".*O_DSYNC.*");

	private static final Pattern REPORT = Pattern.compile("write\\(1<[^>]*>, \"\\d+\\\\n.*");

	@TempDir
	private Path directory;

	@ParameterizedTest
	@EnumSource(names = { "H2", "H2_JOURNAL", "ROCKSDB", "FILE" })
	void everyWriteReturnsAfterItsDataWereForced(Storages kind) throws Exception {
		Assumptions.assumeTrue(JavaProcess.isTraceable(), "strace is not installed, or may not trace");
		Path data = Files.createDirectories(this.directory.resolve("data"));
		Path trace = this.directory.resolve("trace");
		Process process = JavaProcess.start(
				List.of("strace", "-f", "-y", "-qq", "-o", trace.toString(), "-e",
						"trace=openat,write,writev,pwrite64,pwritev,fsync,fdatasync"),
				WriterProcess.class, kind, data, 1, WRITES);
		process.getInputStream().readAllBytes();
		assertThat(process.waitFor()).isZero();

		assertThat(reportsOfForcedData(Files.readAllLines(trace), data)).isEqualTo(WRITES);
	}

	/**
	 * Counts the reports, and checks that the data were written and then synced before
	 * each.
	 */
	private static int reportsOfForcedData(List<String> calls, Path data) {
		int reports = 0;
		boolean written = false;
		boolean forced = false;
		Set<String> syncing = new HashSet<>();
		for (String line : calls) {
			String call = line.replaceFirst("^\\d+ +", "");
			OPENED_SYNCING.matcher(call).results().forEach((opened) -> syncing.add("<%s>".formatted(opened.group(1))));
			if (REPORT.matcher(call).matches()) {
				assertThat(written && forced).as("data forced before report %d", reports + 1).isTrue();
				reports++;
				written = false;
				forced = false;
			}
			else if (isDataWrite(call, data)) {
				forced = (forced || !written) && syncing.stream().anyMatch(call::contains);
				written = true;
			}
			else if (FORCE.matcher(call).matches() || call.contains("sync resumed>")) {
				forced = written;
			}
		}
		return reports;
	}

	private static boolean isDataWrite(String call, Path data) {
		var matcher = DATA.matcher(call);
		if (!matcher.matches()) {
			return false;
		}
		// RocksDB's info log, a segment that is created in the background, and the write
		// counts of H2.
		String file = matcher.group(2);
		return file.startsWith(data.toString()) && !file.endsWith("LOG") && !file.endsWith(".new")
				&& !file.endsWith(".omnipaxos");
	}

}
