package io.omnipaxos.autoconfigure.actuate;

import java.util.List;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.omnipaxos.spring.internal.tables.NodeTables;

import org.springframework.beans.factory.ObjectProvider;

/**
 * The meters of the tables that projections name. Without such tables, there are none.
 */
record TableMetrics(ObjectProvider<NodeTables> provider) implements MeterBinder {

	@Override
	public void bindTo(MeterRegistry registry) {
		this.provider.ifAvailable((tables) -> tables
			.observe((projection) -> bind(tables, projection.name(), projection.tables(), registry)));
	}

	private static void bind(NodeTables tables, String projection, List<String> names, MeterRegistry registry) {
		TimeGauge.builder("omnipaxos.tables.uncompared", tables, TimeUnit.MILLISECONDS, (all) -> all.age().toMillis())
			.description("Time since the tables were compared with all voters, or since the start")
			.tag("projection", projection)
			.register(registry);
		for (String table : names) {
			Gauge.builder("omnipaxos.tables.differ", tables, (all) -> differs(all, projection, table) ? 1 : 0)
				.description("Whether the table differs between nodes, and no majority has the rows of this one")
				.tags("projection", projection, "table", table)
				.register(registry);
		}
	}

	/** A context that is started again has other objects for its projections. */
	private static boolean differs(NodeTables tables, String projection, String table) {
		return tables.projections().stream().anyMatch((one) -> one.name().equals(projection) && one.differs(table));
	}

}
