package com.example.shop;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

@SpringBootApplication
class ShopApplication {

	@Bean
	Backend backend() {
		Backend backend = mock(Backend.class);
		given(backend.quote("post")).willThrow(new IllegalStateException("503"));
		given(backend.quote("rail")).willReturn("rail: 12");
		given(backend.authorize(any(), any())).willReturn("A-1");
		return backend;
	}

}
