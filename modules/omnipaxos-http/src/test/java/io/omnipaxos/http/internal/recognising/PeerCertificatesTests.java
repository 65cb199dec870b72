package io.omnipaxos.http.internal.recognising;

import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.TestAuthority;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag("full")
class PeerCertificatesTests {

	private static final NodeId TWO = new NodeId(2);

	/**
	 * The JDK writes the full form of an address, while the addresses of peers usually
	 * have the short one.
	 */
	@Test
	void anIpv6AddressIsTheSameHoweverItIsWritten(@TempDir Path directory) throws Exception {
		Path store = new TestAuthority(directory, "authority").issueWith("kv-2", "ip:2001:db8::2");
		KeyStore keys = KeyStore.getInstance(store.toFile(), TestAuthority.PASSWORD.toCharArray());
		Certificate[] chain = keys.getCertificateChain(keys.aliases().nextElement());

		for (String written : List.of("[2001:db8::2]", "[2001:0DB8:0:0::2]", "[2001:db8:0:0:0:0:0:2]")) {
			certificates(written).check(TWO, "", chain);
		}
		assertThatExceptionOfType(StreamRefusedException.class)
			.isThrownBy(() -> certificates("[2001:db8::3]").check(TWO, "", chain))
			.withMessageContaining("not for [2001:db8::3]");
	}

	private static PeerCertificates certificates(String host) {
		return new PeerCertificates((peer) -> List.of(URI.create("https://%s:8443".formatted(host))), List.of());
	}

}
