package io.omnipaxos.autoconfigure.backup;

import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.beans.factory.ObjectProvider;

/** The meters of scheduled backups. Without a directory for these, there are none. */
record BackupMetrics(ObjectProvider<ScheduledBackups> provider) implements MeterBinder {

	@Override
	public void bindTo(MeterRegistry registry) {
		this.provider.stream().filter(ScheduledBackups::isEnabled).forEach((backups) -> {
			TimeGauge.builder("omnipaxos.backup.age", backups, TimeUnit.SECONDS, ScheduledBackups::age)
				.description("Time since the latest scheduled backup of this node, or infinity without one")
				.register(registry);
			TimeGauge
				.builder("omnipaxos.backup.interval", backups, TimeUnit.SECONDS,
						(all) -> (double) all.interval().toSeconds())
				.description("Time between two scheduled backups of the cluster")
				.register(registry);
		});
	}

}
