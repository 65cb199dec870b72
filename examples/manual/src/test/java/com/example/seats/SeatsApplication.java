package com.example.seats;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class SeatsApplication {

}
