package io.omnipaxos.benchmarks.redis;

import io.omnipaxos.benchmarks.redis.Instance.Counter;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** A counter whose increment is a plain command. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(Replicated.class)
class ReplicatedCounter {

	@Bean
	StateType<Count> countType() {
		return StateType.of(Count.class, Increment.class).named("count");
	}

	@Bean
	Counter counter(Replicated<Count> count) {
		return () -> count.submit(new Increment()).join();
	}

	static final class Count {

		private long value;

	}

	record Increment() implements Command<Count, Long> {

		@Override
		public Long applyTo(Count count, Applied at) {
			return ++count.value;
		}

	}

}
