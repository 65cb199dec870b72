package io.omnipaxos.autoconfigure.internal.directory;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Only the end of a process on this machine saves the wait for its answer. */
class WriterTokenTests {

	/** Above the limit of every system. */
	private static final long NO_PROCESS = Integer.MAX_VALUE;

	@Test
	void aProcessOfThisMachineIsKnownToRunOrToHaveEnded() {
		assertThat(WriterToken.hasEnded(WriterToken.of(ProcessHandle.current().pid()))).isFalse();
		assertThat(WriterToken.hasEnded(WriterToken.of(NO_PROCESS))).isTrue();
	}

	@Test
	void aProcessOfAnotherMachineMayStillRun() {
		String token = WriterToken.of(NO_PROCESS).replaceFirst(" \\w+ ", " 00000000 ");
		assertThat(WriterToken.isToken(token)).isTrue();
		assertThat(WriterToken.hasEnded(token)).isFalse();
	}

	@Test
	void aTokenThatIsBeingWrittenSaysNothing() {
		assertThat(WriterToken.hasEnded(WriterToken.of(NO_PROCESS).substring(0, 50))).isFalse();
	}

}
