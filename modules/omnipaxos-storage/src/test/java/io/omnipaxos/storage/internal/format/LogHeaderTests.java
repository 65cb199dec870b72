package io.omnipaxos.storage.internal.format;

import java.util.Arrays;
import java.util.HexFormat;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.core.storage.StoredState;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.test.internal.storage.StorageSamples.ballot;
import static io.omnipaxos.test.internal.storage.StorageSamples.configuration;
import static io.omnipaxos.test.internal.storage.StorageSamples.lineage;
import static io.omnipaxos.test.internal.storage.StorageSamples.sessions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class LogHeaderTests {

	/** Stored data that future formats also have to support. */
	private static final String STORED = "c588a9f00302086163636f756e747307030109030201080302ac02c80102010406020406960101010405010a9601a01f010303020580d0b8e1981a0302";

	private static final String WITH_LINEAGE = "28e532f80302086163636f756e747300000109030201080302030300030000000903010403020580d0b8e1981a03020105066469736b2d35";

	@Test
	void everythingComesBackAsItWas() {
		LogHeader known = new LogHeader(
				new StoredState(0, ballot(9), ballot(8), 3, 3, sessions(6), 3, sessions(5), null, null, lineage(-9, 4)),
				0);
		assertThat(read(known.toBytes(2, "accounts"))).isEqualTo(known);

		for (ClusterConfig configuration : Arrays.asList(configuration(3), ClusterConfig.of(1, 9, 2), null)) {
			assertThat(read(header(configuration).toBytes(2, "accounts"))).isEqualTo(header(configuration));
		}
		assertThat(read(LogHeader.NEW.toBytes(2, "accounts"))).isEqualTo(LogHeader.NEW);
	}

	@Test
	void whatIsStoredIsReadForAsLongAsThereAreLogs() {
		assertThat(read(HexFormat.of().parseHex(STORED))).isEqualTo(header(configuration(3)));
	}

	/** Only a log that has continued without a restart has additional data. */
	@Test
	void theLineageOfALogThatItsNodesWereRestartedForIsStoredAsItEverWas() {
		LogHeader header = new LogHeader(
				new StoredState(0, ballot(9), ballot(8), 3, 3, sessions(6), 3, sessions(5), null, null, lineage(9, 4)),
				0);

		assertThat(HexFormat.of().formatHex(header.toBytes(2, "accounts"))).isEqualTo(WITH_LINEAGE);
	}

	/** The first release reads up to this position, and ignores the rest. */
	@Test
	void whatWasAddedStandsBehindWhatTheFirstReleaseWrote() {
		byte[] first = HexFormat.of().parseHex(STORED);
		byte[] today = header(configuration(3)).toBytes(2, "accounts");

		assertThat(Arrays.copyOfRange(today, Checksum.BYTES, first.length))
			.isEqualTo(Arrays.copyOfRange(first, Checksum.BYTES, first.length));
	}

	@Test
	void theHeaderOfAnotherLogIsRefused() {
		byte[] bytes = header(null).toBytes(2, "accounts");

		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> LogHeader.of(2, "orders", bytes))
			.withMessageContaining("state of log accounts, number 2, instead of that of log orders, number 2");
		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> LogHeader.of(1, "accounts", bytes))
			.withMessageContaining("that of log accounts, number 1");
	}

	@Test
	void formatsThatAreNotKnownAreRefused() {
		for (int format : new int[] { 0, 2, 4 }) {
			ByteWriter out = new ByteWriter(100);
			out.writeByte(format);
			out.writeBytes(new byte[50]);

			assertThatExceptionOfType(StorageException.class).isThrownBy(() -> read(out.finish(0)))
				.withMessageContaining("stored in format " + format)
				.withMessageContaining("reads format 3");
		}
	}

	private static LogHeader read(byte[] bytes) {
		return LogHeader.of(2, "accounts", bytes);
	}

	private static LogHeader header(@Nullable ClusterConfig configuration) {
		return new LogHeader(new StoredState(3, ballot(9), ballot(8), 300, 200, sessions(6, 1, 2), 150, sessions(5, 1),
				new StoredSnapshot(new SnapshotId(10, 150), 4000), configuration), 7);
	}

}
