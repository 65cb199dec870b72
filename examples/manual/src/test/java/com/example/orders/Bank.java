package com.example.orders;

/** The client of another service, which takes an idempotency key. */
interface Bank {

	String charge(long cents, String key);

	void refund(String payment, String key);

}
