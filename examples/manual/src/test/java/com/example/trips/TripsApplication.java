package com.example.trips;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class TripsApplication {

}
