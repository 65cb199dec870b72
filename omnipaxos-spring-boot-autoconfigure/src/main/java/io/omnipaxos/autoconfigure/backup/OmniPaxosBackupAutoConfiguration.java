package io.omnipaxos.autoconfigure.backup;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.storage.internal.backup.BackupDirectory;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the backups that
 * {@code omnipaxos.backup.directory} asks for.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = OmniPaxosAutoConfiguration.class)
@ConditionalOnBean({ OmniPaxosNode.class, ProgressWatch.class })
@EnableConfigurationProperties(BackupProperties.class)
public final class OmniPaxosBackupAutoConfiguration {

	/** Has no condition on the setting, so that AOT processing does not fix it. */
	@Bean
	ScheduledBackups omniPaxosScheduledBackups(OmniPaxosNode node, ProgressWatch watch, ClusterMode mode,
			BackupProperties properties) {
		BackupDirectory directory = properties.path()
			.filter((path) -> mode == ClusterMode.STATIC || mode == ClusterMode.NETWORK)
			.map((path) -> new BackupDirectory(path, node.clusterName(), node.config().server().pid(),
					properties.keep()))
			.orElse(null);
		return new ScheduledBackups(Pools.timer(DaemonThread.named("omnipaxos-backups")), node, watch.health(),
				directory, properties.interval());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class MetricsConfiguration {

		@Bean
		BackupMetrics omniPaxosBackupMetrics(ObjectProvider<ScheduledBackups> backups) {
			return new BackupMetrics(backups);
		}

	}

}
