package com.example.trips;

interface Agency {

	void bookHotel(String tripId, String city);

	void cancelHotel(String tripId);

	void bookFlight(String tripId, String city);

	void cancelFlight(String tripId);

}
