package io.omnipaxos.autoconfigure.repair;

import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.omnipaxos.node.internal.repair.SelfRepair;
import io.omnipaxos.spring.internal.tables.NodeTables;

import org.springframework.beans.factory.ObjectProvider;

/** The meters of repair. Without its setting, there are none. */
record RepairMetrics(ObjectProvider<SelfRepair> provider, ObjectProvider<NodeTables> tables) implements MeterBinder {

	@Override
	public void bindTo(MeterRegistry registry) {
		this.provider.ifAvailable((repair) -> {
			TimeGauge
				.builder("omnipaxos.scrub.age", repair, TimeUnit.SECONDS,
						(one) -> (double) one.scrub().age().toSeconds())
				.description("Time since a scrub has last found the storage clean or damaged, or since the start")
				.register(registry);
			TimeGauge
				.builder("omnipaxos.scrub.interval", repair, TimeUnit.SECONDS,
						(one) -> (double) one.scrub().interval().toSeconds())
				.description("Time between two scrubs")
				.register(registry);
			Gauge.builder("omnipaxos.scrub.damaged", repair, (one) -> one.damage().isPresent() ? 1 : 0)
				.description("Whether the storage was found damaged")
				.register(registry);
			Gauge.builder("omnipaxos.repair.storages", repair, (one) -> one.copies().size())
				.description("Damaged storages that were set aside, and are still on the disk")
				.register(registry);
			this.tables.ifAvailable(
					(all) -> FunctionCounter.builder("omnipaxos.repair.rebuilds", all, (one) -> (double) one.repairs())
						.description("Rebuilds that this node has begun because a majority has other rows")
						.register(registry));
		});
	}

}
