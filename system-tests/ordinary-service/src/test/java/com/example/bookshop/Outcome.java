package com.example.bookshop;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Outcome {

	@Id
	UUID id;

	boolean accepted;

}
