package com.example.reports;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class ReportsApplication {

}
