package com.example.trips;

class SoldOut extends RuntimeException {

	private static final long serialVersionUID = 1L;

}
