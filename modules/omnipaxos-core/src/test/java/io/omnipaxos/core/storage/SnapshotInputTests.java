package io.omnipaxos.core.storage;

import java.io.IOException;
import java.util.List;
import java.util.Random;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A snapshot is read completely, one piece at a time. */
class SnapshotInputTests {

	private static final SnapshotId ID = new SnapshotId(0, 5);

	private final byte[] bytes = new byte[(5 << 20) + 3];

	@Test
	void givesAllBytesInTheirOrder() throws IOException {
		new Random(1).nextBytes(this.bytes);
		SnapshotInput input = open(new Source(Payload.of(this.bytes), ID));

		assertThat(input.read()).isEqualTo(this.bytes[0] & 0xff);
		assertThat(input.readNBytes(100)).isEqualTo(Payload.of(this.bytes).slice(1, 101).array());
		assertThat(input.readAllBytes()).isEqualTo(Payload.of(this.bytes).slice(101, this.bytes.length).array());
		assertThat(input.read()).isEqualTo(-1);
		assertThat(input.failure()).isNull();
	}

	@Test
	void saysThatAnotherSnapshotHasTakenItsPlace() {
		SnapshotInput input = open(new Source(Payload.of(this.bytes), new SnapshotId(0, 6)));

		assertThatExceptionOfType(StorageUnavailableException.class).isThrownBy(input::read)
			.withMessage("The snapshot was replaced while it was being read")
			.satisfies((failure) -> assertThat(input.failure()).isSameAs(failure));
	}

	private SnapshotInput open(LogSource source) {
		return new SnapshotInput(source, new StoredSnapshot(ID, this.bytes.length));
	}

	private record Source(Payload snapshot, SnapshotId stored) implements LogSource {

		@Override
		public List<Entry> entries(long from, long to, long maxBytes) {
			throw new UnsupportedOperationException();
		}

		@Override
		public Payload snapshot(SnapshotId id, long offset, int maxBytes) {
			int end = (int) Math.min(offset + maxBytes, this.snapshot.size());
			return id.equals(this.stored) ? this.snapshot.slice((int) offset, end) : Payload.EMPTY;
		}

	}

}
