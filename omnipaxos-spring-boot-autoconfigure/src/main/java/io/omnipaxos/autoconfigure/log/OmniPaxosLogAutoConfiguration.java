package io.omnipaxos.autoconfigure.log;

import java.util.function.Consumer;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.ReplicatedEntry;
import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.autoconfigure.internal.ConditionalOnNamedNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Divergence;
import io.omnipaxos.node.state.Replicated;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.core.type.filter.AssignableTypeFilter;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a {@link ReplicatedLog} of each
 * {@link ReplicatedEntry @ReplicatedEntry} type and of each
 * {@link io.omnipaxos.node.EntryType} bean, and for a {@link Replicated} of each
 * {@link ReplicatedState @ReplicatedState} type and of each
 * {@link io.omnipaxos.node.state.StateType} bean.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = OmniPaxosAutoConfiguration.class)
@ConditionalOnNamedNode
@ImportRuntimeHints(LibraryStateRuntimeHints.class)
public final class OmniPaxosLogAutoConfiguration {

	static final String LOG_FACTORY = "omniPaxosLogFactory";

	static final String STATE_FACTORY = "omniPaxosStateFactory";

	@Bean
	@ConditionalOnMissingBean
	static LogRegistrar omniPaxosLogRegistrar(Environment environment, ResourceLoader resources) {
		return new LogRegistrar(
				new TypeScanner(environment, resources, new AnnotationTypeFilter(ReplicatedEntry.class)));
	}

	@Bean(LOG_FACTORY)
	@ConditionalOnMissingBean
	LogFactory omniPaxosLogFactory(AutowireCapableBeanFactory beans) {
		return new LogFactory(beans);
	}

	@Bean
	@ConditionalOnMissingBean
	static StateRegistrar omniPaxosStateRegistrar(Environment environment, ResourceLoader resources) {
		return new StateRegistrar(
				new TypeScanner(environment, resources, new AnnotationTypeFilter(ReplicatedState.class)),
				new TypeScanner(environment, resources, new AssignableTypeFilter(Command.class),
						new AssignableTypeFilter(Exception.class)));
	}

	@Bean(STATE_FACTORY)
	@ConditionalOnMissingBean
	StateFactory omniPaxosStateFactory(BeanFactory beans, ObjectProvider<Consumer<Divergence>> listeners) {
		return new StateFactory(beans, listeners);
	}

}
