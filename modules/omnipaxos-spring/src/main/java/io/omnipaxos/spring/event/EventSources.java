package io.omnipaxos.spring.event;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.EntryType.SnapshotType;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Snapshotter;
import io.omnipaxos.node.state.Replicated;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;

/**
 * The states and logs of an application, by the names of their beans.
 *
 * @param beans where they are
 */
record EventSources(ConfigurableListableBeanFactory beans) {

	/** Returns the states that publish a type of events. */
	List<String> statesOf(Class<?> type) {
		return Stream.of(this.beans.getBeanNamesForType(Replicated.class))
			.filter((state) -> publishes(this.beans.getBean(state, Replicated.class), type))
			.toList();
	}

	private static boolean publishes(Replicated<?> state, Class<?> type) {
		return state.events().stream().anyMatch(type::isAssignableFrom);
	}

	/** Returns the states that publish a type of events, and the logs that have it. */
	List<String> of(Class<?> type) {
		Stream<String> logs = Stream.of(this.beans.getBeanNamesForType(ReplicatedLog.class))
			.filter((log) -> genericOf(log, ReplicatedLog.class).filter((entry) -> entry.isAssignableFrom(type))
				.isPresent());
		return Stream.concat(statesOf(type).stream(), logs).toList();
	}

	/** Returns the class of a state, if it is known from its bean. */
	Optional<Class<?>> classOf(String state) {
		return genericOf(state, Replicated.class);
	}

	/** An object alone does not have its type parameters. */
	private Optional<Class<?>> genericOf(String bean, Class<?> type) {
		// Resolves the type of a factory method, if that has not been done yet.
		this.beans.getType(bean);
		return Optional
			.ofNullable(this.beans.getMergedBeanDefinition(bean).getResolvableType().as(type).getGeneric(0).resolve());
	}

	/** Returns the class of a log's snapshots, if it is known from a bean. */
	Optional<Class<?>> snapshotsOf(ReplicatedLog<?> log) {
		for (EntryType<?> type : this.beans.getBeanProvider(EntryType.class)) {
			SnapshotType<?, ?> snapshots = type.snapshots();
			if (snapshots != null && type.name().equals(log.name())) {
				Class<?> snapshotter = AopUtils.getTargetClass(snapshots.snapshotter());
				ResolvableType folded = ResolvableType.forClass(Snapshotter.class, snapshotter);
				return Optional.ofNullable(folded.getGeneric(1).resolve());
			}
		}
		return Optional.empty();
	}

}
