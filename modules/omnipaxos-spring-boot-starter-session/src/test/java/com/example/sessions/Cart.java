package com.example.sessions;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;

import org.springframework.stereotype.Component;
import org.springframework.web.context.annotation.SessionScope;

@Component
@SessionScope
class Cart implements Serializable {

	private static final long serialVersionUID = 1;

	private final List<String> items = new ArrayList<>();

	List<String> add(String item) {
		this.items.add(item);
		return List.copyOf(this.items);
	}

}
