package com.example.settings;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Setting {

	@Id
	String name = "";

	String content = "";

}
