package com.example.rooms;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class RoomsApplication {

}
