package com.example.sessions;

import java.util.List;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CartController {

	private final Cart cart;

	CartController(Cart cart) {
		this.cart = cart;
	}

	@PostMapping("/cart")
	List<String> add(@RequestParam String item) {
		return this.cart.add(item);
	}

}
