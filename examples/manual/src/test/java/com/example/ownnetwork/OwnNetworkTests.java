package com.example.ownnetwork;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class OwnNetworkTests {

	@Test
	void allReplicasDecideTheEntry(CapturedOutput output) {
		OwnNetwork.main(new String[0]);
		assertThat(output).contains("n1 has decided answer=42", "n2 has decided answer=42", "n3 has decided answer=42");
	}

}
