package com.example.shop;

import java.time.LocalDate;

/** The services that the workflows call. */
interface Backend {

	String quote(String carrier);

	void reserve(String order);

	void release(String order);

	String authorize(String order, String key);

	void ship(String order, String key);

	void book(String customer, long cents, String key);

	void index(String document, String text);

	void closeBooks(LocalDate day);

}
