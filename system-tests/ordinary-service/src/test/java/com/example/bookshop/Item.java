package com.example.bookshop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Item {

	@Id
	String name;

	long stock;

}
