package com.example.totals;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "key_value")
class KeyValueRow {

	@Id
	String name;

	long amount;

}
