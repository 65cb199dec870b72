package com.example.orders;

import java.util.Optional;

import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkStatus;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/orders/{id}")
class OrderController {

	private final DurableWork work;

	OrderController(DurableWork work) {
		this.work = work;
	}

	@PutMapping
	boolean place(@PathVariable String id, @RequestBody Order order) {
		return this.work.start(id, Orders::fulfil, order).join();
	}

	@PostMapping("/approval")
	boolean approve(@PathVariable String id) {
		return this.work.answer(id, "approval", true).join();
	}

	@GetMapping
	Optional<WorkStatus> status(@PathVariable String id) {
		return this.work.status(id).join();
	}

}
