package com.example.totals;

import io.omnipaxos.spring.event.Projections;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
record Totals(Projections projections, KeyValueRows rows) {

	@GetMapping("/total")
	KeyValueRows.Total total() {
		this.projections.catchUp("key-values");
		return this.rows.total();
	}

}
