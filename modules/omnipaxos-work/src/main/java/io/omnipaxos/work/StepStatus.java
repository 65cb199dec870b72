package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;

import io.omnipaxos.work.WorkStatus.State;
import org.jspecify.annotations.Nullable;

/**
 * What has become of a step of a workflow.
 *
 * @param name name of the step; that of a message ends with its number, as in
 * {@code scan#2}
 * @param state {@code RUNNING}, {@code WAITING}, {@code FAILED}, {@code DONE}, or
 * {@code CANCELLED} if the workflow or its branch has ended before the step
 * @param attempts how often it was run, without attempts that a crash has interrupted;
 * zero for a step that only waits
 * @param since when it came to this state
 * @param duration how long its last attempt took, or its child or message; {@code null}
 * if it has not ended, or that is not known
 * @param reason why it waits or has failed, or {@code null}
 * @since 0.1.0
 */
public record StepStatus(String name, State state, int attempts, Instant since, @Nullable Duration duration,
		@Nullable String reason) {
}
