package io.omnipaxos.sample.faults;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** What the next release of an application adds: a state that counts visits. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty("next-release")
class NextRelease {

	@Bean
	StateType<Visits> visitType() {
		return StateType.of(Visits.class, Visit.class);
	}

	static final class Visits {

		private int count;

	}

	/** Returns the number of visits, with this one. */
	record Visit() implements Command<Visits, Integer> {

		@Override
		public Integer applyTo(Visits visits, Applied at) {
			return ++visits.count;
		}

	}

	@RestController
	@ConditionalOnBooleanProperty("next-release")
	static class VisitController {

		private final Replicated<Visits> visits;

		VisitController(Replicated<Visits> visits) {
			this.visits = visits;
		}

		@GetMapping("/visits")
		CompletableFuture<Integer> count() {
			return this.visits.read((state) -> state.count);
		}

		@PostMapping("/visits")
		CompletableFuture<Integer> visit() {
			return this.visits.submit(new Visit());
		}

	}

}
