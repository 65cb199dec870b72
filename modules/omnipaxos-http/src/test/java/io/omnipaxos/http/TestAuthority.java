package io.omnipaxos.http;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;

import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.Ssl.ClientAuth;

/**
 * A certificate authority whose keys are created with the JDK's {@code keytool}.
 */
public final class TestAuthority {

	public static final String PASSWORD = "changeit";

	private static final String CA = "ca";

	/**
	 * The password protects nothing here, and hashing it takes longer than a handshake.
	 */
	private static final List<String> ITERATIONS = List.of("keystore.pkcs12.macIterationCount",
			"keystore.pkcs12.certPbeIterationCount", "keystore.pkcs12.keyPbeIterationCount");

	static {
		ITERATIONS.forEach((count) -> System.setProperty(count, "1"));
	}

	private final Path directory;

	private final String name;

	private int issued;

	public TestAuthority(Path directory, String name) {
		this.directory = directory;
		this.name = name;
		genkeypair("-alias", CA, "-dname", "CN=" + name, "-ext", "bc:c");
		save(store("trust"), (trusted, own) -> trusted.setCertificateEntry(CA, own.getCertificate(CA)));
	}

	/** Returns a key store with a certificate for the loopback address and a name. */
	Path issue(String subject, String... validity) {
		return issueWith(subject, "dns:" + subject + ",ip:127.0.0.1", validity);
	}

	/** Returns a key store with a certificate for a name, without an address. */
	Path issueForNameOnly(String subject) {
		return issueWith(subject, "dns:" + subject);
	}

	/** Returns a key store with a certificate for these alternative names. */
	public Path issueWith(String subject, String names, String... validity) {
		String alias = subject + "-" + this.issued++;
		List<String> arguments = new ArrayList<>(
				List.of("-alias", alias, "-dname", "CN=ignored", "-signer", CA, "-ext", "san=" + names));
		arguments.addAll(List.of(validity));
		genkeypair(arguments.toArray(String[]::new));
		return save(store(alias), (issued, own) -> issued.setKeyEntry(alias, own.getKey(alias, PASSWORD.toCharArray()),
				PASSWORD.toCharArray(), own.getCertificateChain(alias)));
	}

	Path trustStore() {
		return Path.of(store("trust"));
	}

	/** Returns a configuration that trusts this authority, and has a certificate. */
	PeerTls bundle(Path keyStore) {
		try {
			KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
			keys.init(KeyStore.getInstance(keyStore.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
			return trusting(keys.getKeyManagers());
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Returns a configuration that trusts this authority, and has no key. */
	PeerTls bundleWithoutKey() {
		return trusting();
	}

	private PeerTls trusting(KeyManager... keys) {
		try {
			TrustManagerFactory authorities = TrustManagerFactory
				.getInstance(TrustManagerFactory.getDefaultAlgorithm());
			authorities.init(KeyStore.getInstance(trustStore().toFile(), PASSWORD.toCharArray()));
			return new PeerTls(List.of(keys), List.of(authorities.getTrustManagers()), "TLS", new SSLParameters());
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Returns a configuration for a web server that requests certificates of this
	 * authority.
	 */
	Ssl server(Path keyStore) {
		Ssl ssl = new Ssl();
		ssl.setClientAuth(ClientAuth.WANT);
		ssl.setKeyStore(keyStore.toUri().toString());
		ssl.setKeyStorePassword(PASSWORD);
		ssl.setTrustStore(trustStore().toUri().toString());
		ssl.setTrustStorePassword(PASSWORD);
		return ssl;
	}

	private String store(String subject) {
		return file(subject + ".p12");
	}

	private String file(String file) {
		return this.directory.resolve(this.name + "-" + file).toString();
	}

	/** Creates a key store from a part of this authority's own. */
	private Path save(String file, Selection selection) {
		try {
			KeyStore selected = KeyStore.getInstance("PKCS12");
			selected.load(null, null);
			selection.select(selected, KeyStore.getInstance(new File(store("own")), PASSWORD.toCharArray()));
			Path path = Path.of(file);
			try (OutputStream out = Files.newOutputStream(path)) {
				selected.store(out, PASSWORD.toCharArray());
			}
			return path;
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void genkeypair(String... arguments) {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
						"-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
		ITERATIONS.forEach((count) -> command.add("-J-D%s=1".formatted(count)));
		command.add("-genkeypair");
		command.addAll(List.of(arguments));
		command.addAll(
				List.of("-keyalg", "EC", "-keystore", store("own"), "-storepass", PASSWORD, "-storetype", "PKCS12"));
		try {
			Path output = Files.createTempFile("keytool", ".log");
			Process process = new ProcessBuilder(command).redirectErrorStream(true)
				.redirectOutput(output.toFile())
				.start();
			if (process.waitFor() != 0) {
				throw new IllegalStateException(command + ": " + Files.readString(output));
			}
			Files.delete(output);
		}
		catch (IOException | InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@FunctionalInterface
	private interface Selection {

		void select(KeyStore selected, KeyStore own) throws GeneralSecurityException;

	}

}
