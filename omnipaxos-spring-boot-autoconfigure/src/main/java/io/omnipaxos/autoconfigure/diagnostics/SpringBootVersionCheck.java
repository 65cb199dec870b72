package io.omnipaxos.autoconfigure.diagnostics;

import java.util.regex.Pattern;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Refuses to start on a Spring Boot before 4.2. With version 4, a missing class would
 * only fail when it is first used. With version 3, each auto-configuration that names a
 * class of version 4 backs off, so that logs which are meant for a database would
 * silently be in memory. Uses only what all versions have.
 */
class SpringBootVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	private static final Pattern TOO_OLD = Pattern.compile("([0-3]|4\\.[01])\\..*");

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		// Earlier versions return null in a jar without their manifest.
		String version = String.valueOf(SpringBootVersion.getVersion());
		if (TOO_OLD.matcher(version).matches()) {
			throw new TooOldException(version);
		}
	}

	/** The application has a Spring Boot that this library does not support. */
	static final class TooOldException extends IllegalStateException {

		private static final long serialVersionUID = 1L;

		TooOldException(String version) {
			super("OmniPaxos needs Spring Boot 4.2 or later, but the application has Spring Boot " + version);
		}

	}

}
