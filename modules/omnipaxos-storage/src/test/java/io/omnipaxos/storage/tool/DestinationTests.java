package io.omnipaxos.storage.tool;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What released versions have stored of a move. No literal here may change. */
class DestinationTests {

	@Test
	void aSentenceMarksAMoveWithoutACompleteCopy() {
		assertThat(Destination.UNDECIDED.text())
			.isEqualTo("a copy that is not complete: repeat the move, or undo it with 'cancel'");
	}

	@Test
	void theChosenCopyIsKnownByItsStorageWhereverThatIsNow() {
		assertThat(Destination.of("0123abcd", "file:/data").text()).isEqualTo("the storage 0123abcd in file:/data");
		assertThat(new Destination("the storage 0123abcd in file:/other").isStorage("0123abcd")).isTrue();
		assertThat(new Destination("the storage 4567abcd in file:/data").isStorage("0123abcd")).isFalse();
	}

}
