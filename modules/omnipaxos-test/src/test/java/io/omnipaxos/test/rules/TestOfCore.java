package io.omnipaxos.test.rules;

import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

/**
 * Runs a single test method, of the core or with the simulator, with the version of the
 * core on the class path.
 */
public final class TestOfCore {

	private TestOfCore() {
	}

	/**
	 * Returns {@code passed}, {@code failed} with the message, or that the test does not
	 * exist.
	 */
	public static String run(String method) {
		SummaryGeneratingListener listener = new SummaryGeneratingListener();
		LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
			.selectors(selectMethod(method))
			.build();
		LauncherFactory.create().execute(request, listener);
		TestExecutionSummary summary = listener.getSummary();
		if (summary.getTestsStartedCount() == 0) {
			return "no such test";
		}
		return summary.getFailures()
			.stream()
			.map((failure) -> "failed: " + failure.getException().getMessage())
			.findFirst()
			.orElse("passed");
	}

}
