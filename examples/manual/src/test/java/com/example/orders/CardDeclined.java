package com.example.orders;

class CardDeclined extends RuntimeException {

	private static final long serialVersionUID = 1L;

}
