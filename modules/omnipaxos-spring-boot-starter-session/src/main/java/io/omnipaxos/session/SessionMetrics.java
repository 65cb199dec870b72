package io.omnipaxos.session;

import java.util.function.ToLongFunction;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.omnipaxos.session.SessionTable.Usage;

/** The number and size of the cluster's sessions, and their limit. */
record SessionMetrics(Capacity capacity) implements MeterBinder {

	@Override
	public void bindTo(MeterRegistry registry) {
		bind(registry, "user", Usage::users, Usage::sizeOfUsers);
		bind(registry, "anonymous", Usage::anonymous, Usage::sizeOfAnonymous);
		Gauge.builder("omnipaxos.session.limit", this.capacity, Capacity::limit)
			.description("Maximum size of all HTTP sessions")
			.baseUnit(BaseUnits.BYTES)
			.register(registry);
		FunctionCounter.builder("omnipaxos.session.refused", this.capacity, Capacity::refused)
			.description("Saves of HTTP sessions that this instance has refused, because the limit was reached")
			.register(registry);
	}

	private void bind(MeterRegistry registry, String kind, ToLongFunction<Usage> count, ToLongFunction<Usage> size) {
		Gauge.builder("omnipaxos.session.active", () -> read(count))
			.description("HTTP sessions of all instances")
			.tag("kind", kind)
			.register(registry);
		Gauge.builder("omnipaxos.session.size", () -> read(size))
			.description("Size of the HTTP sessions of all instances")
			.tag("kind", kind)
			.baseUnit(BaseUnits.BYTES)
			.register(registry);
	}

	private double read(ToLongFunction<Usage> value) {
		Usage usage = this.capacity.usage();
		return (usage != null) ? (double) value.applyAsLong(usage) : Double.NaN;
	}

}
