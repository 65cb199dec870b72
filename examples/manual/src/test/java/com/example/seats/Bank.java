package com.example.seats;

import org.springframework.stereotype.Component;

/** Stands for the client of a payment service. */
@Component
class Bank {

	String charge(String customer, String idempotencyKey) {
		return customer + "/" + idempotencyKey;
	}

}
