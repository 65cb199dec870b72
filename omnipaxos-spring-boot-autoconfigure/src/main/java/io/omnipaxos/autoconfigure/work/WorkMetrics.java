package io.omnipaxos.autoconfigure.work;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.omnipaxos.spring.internal.work.DurableMethods;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkStatus.State;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;

/** Registers the meters of works, if the application has durable methods. */
record WorkMetrics(DurableMethods methods,
		MeterRegistry registry) implements ApplicationListener<ApplicationReadyEvent> {

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		DurableWork work = this.methods.work();
		if (work != null) {
			new MethodMetrics(DurableWorkEndpoint.inspection(work)).bindTo(this.registry);
			for (State state : List.of(State.RUNNING, State.WAITING, State.STUCK, State.FAILED)) {
				Gauge.builder("omnipaxos.works", work, (works) -> count(works, state))
					.description("Workflows of durable methods")
					.tag("state", state.name().toLowerCase(Locale.ROOT))
					.register(this.registry);
			}
		}
	}

	private static double count(DurableWork work, State state) {
		return work.count()
			.completeOnTimeout(Map.of(), 1, TimeUnit.SECONDS)
			.exceptionally((failure) -> Map.of())
			.join()
			.getOrDefault(state, 0);
	}

}
