package io.omnipaxos.session;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.session.autoconfigure.SessionProperties;
import org.springframework.boot.session.autoconfigure.SessionTimeout;
import org.springframework.context.ApplicationContext;
import org.springframework.session.MapSession;
import org.springframework.util.ClassUtils;

/** Finds the timeout of sessions. Spring Boot 4.0.0 has no bean for it. */
final class ConfiguredTimeout {

	private static final String BEAN_TYPE = "org.springframework.boot.session.autoconfigure.SessionTimeout";

	private ConfiguredTimeout() {
	}

	static Duration of(ApplicationContext context) {
		Duration timeout = ClassUtils.isPresent(BEAN_TYPE, ConfiguredTimeout.class.getClassLoader())
				? context.getBean(SessionTimeout.class).getTimeout() : fromProperties(context);
		return Objects.requireNonNullElse(timeout, MapSession.DEFAULT_MAX_INACTIVE_INTERVAL);
	}

	private static @Nullable Duration fromProperties(ApplicationContext context) {
		Duration timeout = context.getBean(SessionProperties.class).getTimeout();
		String ofServer = context.getEnvironment().getProperty("server.servlet.session.timeout");
		return (timeout != null || ofServer == null) ? timeout
				: DurationStyle.detectAndParse(ofServer, ChronoUnit.SECONDS);
	}

}
