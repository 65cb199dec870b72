package io.omnipaxos.test.internal;

import java.time.Duration;

import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Lets tests wait for a condition for a minute. Awaitility's ten seconds can pass on a
 * busy machine while nothing is wrong. Modules name this class in the
 * {@code META-INF/services} of their tests.
 * <p>
 * With {@code -Dtests.hasty}, tests continue a millisecond after a condition has become
 * true. That reveals those that wait for less than they need.
 */
public final class Patience implements LauncherSessionListener {

	/** For JUnit. */
	public Patience() {
	}

	@Override
	public void launcherSessionOpened(LauncherSession session) {
		Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
		if (Boolean.getBoolean("tests.hasty")) {
			Awaitility.setDefaultPollInterval(Duration.ofMillis(1));
		}
	}

}
