package com.example.orders;

/** The client of another service, which takes an idempotency key. */
interface Warehouse {

	String ship(String sku, String key);

	void checkForFraud(Order order);

	void remind(Order order, String key);

	long quote(String carrier);

}
