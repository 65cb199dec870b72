package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Path;

import io.omnipaxos.storage.internal.jdbc.CrashingLog.Crash;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Opens the files that a crash before each sync would leave. */
class H2PowerCutTests {

	private static final long SEED = Long.getLong("omnipaxos.h2.seed", 1);

	@TempDir
	private Path directory;

	@Test
	void aPowerCutDamagesNothing() throws Exception {
		aCrashAtAnySyncDamagesNothing(Crash.POWER_CUT, 8000, 6, "");
	}

	/** Without a retention time, H2 reuses space as early as it may. */
	@ParameterizedTest
	@Tag("full")
	@CsvSource({ "POWER_CUT, 30, 20, ;RETENTION_TIME=0", "POWER_CUT, 1000, 20, ''", "POWER_CUT, 1000000, 4, ''",
			"POWER_CUT, 8000, 10, ;CIPHER=AES", "KILL, 8000, 20, ;RETENTION_TIME=0" })
	void aCrashAtAnySyncDamagesNothing(Crash crash, int entryBytes, int writes, String settings) throws Exception {
		try (CrashingLog log = new CrashingLog(this.directory, SEED, settings)) {
			for (int i = 0; i < writes; i++) {
				log.append(entryBytes, i % 4, crash);
			}
			log.stop(crash);

			assertThat(log.crashes()).isGreaterThan(2 * writes);
			assertThat(log.losses()).as("seed " + SEED).isEmpty();
		}
	}

	@Test
	void aCommitOfTheApplicationCostsOneSync() throws Exception {
		try (CrashingLog log = new CrashingLog(this.directory, SEED, ";REUSE_SPACE=FALSE")) {
			log.commit(5, Crash.KILL);

			assertThat(log.crashes()).isEqualTo(5);
			assertThat(log.losses()).isEmpty();
		}
	}

}
