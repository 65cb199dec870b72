package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

import javax.net.ssl.SSLContext;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/** A certificate authority, and the job that renews the certificates of its hosts. */
final class Authority {

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMddHHmmssX", Locale.ROOT)
		.withZone(ZoneOffset.UTC);

	private final Path directory;

	Authority(Path directory) throws IOException {
		this.directory = Files.createDirectories(directory);
		Files.createFile(directory.resolve("index"));
		Files.writeString(directory.resolve("ca.conf"), """
				[ca]
				default_ca = own
				[own]
				database = index
				serial = serial
				new_certs_dir = .
				default_md = sha256
				unique_subject = no
				copy_extensions = copy
				policy = names
				[names]
				commonName = supplied
				""");
		Shell.run(directory,
				"openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=kv -keyout ca.key -out ca.crt"
						+ " -addext keyUsage=critical,keyCertSign,cRLSign");
	}

	/** Gives a host a new key and certificate, in the place of its present ones. */
	void issue(String host, String address, Instant end, Path target) throws IOException {
		Shell.run(this.directory, ("openssl req -newkey rsa:2048 -nodes -subj /CN=%1$s -keyout %1$s.key -out host.csr"
				+ " -addext subjectAltName=DNS:%1$s,IP:%2$s")
			.formatted(host, address));
		Shell.run(this.directory, ("openssl ca -batch -notext -rand_serial -config ca.conf -cert ca.crt -keyfile ca.key"
				+ " -in host.csr -enddate %s -out %s.crt")
			.formatted(TIME.format(end), host));
		for (String file : List.of("ca.crt", host + ".key", host + ".crt")) {
			Files.copy(this.directory.resolve(file), target.resolve(file), StandardCopyOption.REPLACE_EXISTING);
		}
	}

	SSLContext trust() throws IOException {
		PemSslStoreDetails own = PemSslStoreDetails.forCertificate(Files.readString(this.directory.resolve("ca.crt")));
		return SslBundle.of(new PemSslStoreBundle(null, own)).createSslContext();
	}

}
