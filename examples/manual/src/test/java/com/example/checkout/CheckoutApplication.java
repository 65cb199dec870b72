package com.example.checkout;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
class CheckoutApplication {

	@Bean
	Checkout.Services services() {
		return new RecordedServices();
	}

}
