package io.omnipaxos.work.internal.state;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Which ends keep their arguments and steps until their rows are written. */
class UnwrittenEndsTests {

	@Test
	void spareRoomKeepsMoreEndsOfABurst() {
		long large = Runtime.getRuntime().maxMemory() / 24;
		UnwrittenEnds ends = new UnwrittenEnds();
		ends.spare(large);

		List.of("a", "b", "c").forEach((id) -> ends.add(StoredWork.of(id, new Work()), large));

		assertThat(ends.oldest(Long.MAX_VALUE)).extracting((end) -> end.id).containsExactly("b", "c");
	}

}
