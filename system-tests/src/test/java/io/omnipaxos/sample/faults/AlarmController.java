package io.omnipaxos.sample.faults;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.state.Replicated;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Sets alarms, and returns which of them have rung. */
@RestController
@RequestMapping("/alarms")
class AlarmController {

	private final Replicated<Alarms> alarms;

	AlarmController(Replicated<Alarms> alarms) {
		this.alarms = alarms;
	}

	@PostMapping
	CompletableFuture<Integer> set(@RequestParam int count) {
		return this.alarms.submit(new Alarms.SetAlarms(count));
	}

	@GetMapping
	CompletableFuture<List<Alarms.Rung>> rung() {
		return this.alarms.read(Alarms::rung);
	}

}
