package io.omnipaxos.http.internal.receiving;

import java.util.Map;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.NodeAddresses;
import io.omnipaxos.http.RecordingHandler;
import io.omnipaxos.http.TestNode;
import io.omnipaxos.http.internal.recognising.Introduction;
import io.omnipaxos.http.internal.recognising.PeerDirectory;
import io.omnipaxos.http.internal.recognising.PeerRecognition;
import io.omnipaxos.http.internal.recognising.StreamAdmission;
import io.omnipaxos.http.internal.recognising.StreamOpening;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.http.internal.sending.PeerLinks;
import io.omnipaxos.node.Transport.LocalNode;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class IncomingStreamsTests {

	/** After a restart on disks, a voter can connect before discovery has found it. */
	@Test
	void aPeerWithoutALinkIsToldToTryAgainAndNotToStop() {
		LocalNode self = TestNode.local(new NodeId(1));
		RecordingHandler handler = new RecordingHandler();
		PeerDirectory directory = new PeerDirectory(self, new NodeAddresses(Map.of(), null), true);
		PeerLinks none = new PeerLinks((peer) -> {
			throw new AssertionError("There is no address");
		});
		IncomingStreams streams = new IncomingStreams(directory, new StreamAdmission(directory, false, handler),
				new PeerRecognition(self.peerStorageIds()), handler, none, Runnable::run);
		StreamOpening opening = new StreamOpening(TestNode.CLUSTER, new NodeId(2), new NodeId(1), 2, "1,2,3 2/2",
				"storage", 100, new Introduction(false, "", 2));

		assertThatExceptionOfType(StreamRefusedException.class).isThrownBy(() -> streams.begin(opening))
			.matches((refusal) -> refusal.status() == 503)
			.withMessageContaining("does not know the address");
	}

}
