package io.omnipaxos.node.state;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

import io.omnipaxos.core.storage.SnapshotData;
import io.omnipaxos.node.internal.log.Pieces;
import io.omnipaxos.test.internal.storage.SmallDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class ScratchSnapshotTests {

	private static final int MEGABYTE = 1 << 20;

	/** The log would fail, because it is written there at the same time. */
	@Test
	void aStateThatIsTooLargeForTheDiskOfTheLogDoesNotFillIt(@TempDir Path directory) throws IOException {
		try (SmallDisk disk = SmallDisk.create(directory, 24)) {
			long[] least = { Long.MAX_VALUE };
			assertThatIllegalStateException()
				.isThrownBy(
						() -> state(30, disk.path(), least).write(() -> new Pieces(Long.MAX_VALUE, disk.path(), true)))
				.withMessageContaining("the log needs the remaining space");
			assertThat(least[0]).isGreaterThan(8 * MEGABYTE);

			SnapshotData small = state(4, disk.path(), least)
				.write(() -> new Pieces(Long.MAX_VALUE, disk.path(), true));
			assertThat(small.size()).isGreaterThan(4 * MEGABYTE);
			small.release();
		}
	}

	private static CapturedState state(int megabytes, Path disk, long[] least) {
		return new CapturedState(1, OutputStream::flush, (out) -> {
			for (int i = 0; i < megabytes; i++) {
				out.write(new byte[MEGABYTE]);
				least[0] = Math.min(least[0], Files.getFileStore(disk).getUsableSpace());
			}
		});
	}

}
