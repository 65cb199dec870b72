package io.omnipaxos.released;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/**
 * Marks a test that runs the {@link PreviousRelease}. {@code .ci/run} builds that release
 * or fails, so it never skips such a test.
 */
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfEnvironmentVariable(named = PreviousRelease.VARIABLE, matches = ".+",
		disabledReason = "needs the previous release: export PREVIOUS_RELEASE=$(.ci/previous-release)")
public @interface NeedsPreviousRelease {

}
