package io.omnipaxos.http.internal.receiving;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** An answer to a heartbeat must not wait for a frame that has only partly arrived. */
class ReadAheadTests {

	@ParameterizedTest
	@CsvSource({ "7,false", "10,false", "11,false", "15,false", "16,true" })
	void knowsWhetherAllOfTheNextFrameHasArrived(int arrived, boolean whole) throws IOException {
		byte[] twoFrames = ByteBuffer.allocate(16).putInt(3).put(new byte[3]).putInt(5).array();
		ReadAhead input = new ReadAhead(new ByteArrayInputStream(twoFrames, 0, arrived));

		assertThat(input.readNBytes(7)).hasSize(7);

		assertThat(input.hasWholeFrame()).isEqualTo(whole);
	}

}
