package com.example.bookshop;

import java.time.Instant;
import java.util.UUID;

import io.omnipaxos.autoconfigure.ReplicatedEntry;

@ReplicatedEntry(name = "shop")
sealed interface Request {

	UUID id();

	record Register(UUID id, String email, Instant time) implements Request {
	}

	record ChangeStock(UUID id, String item, int amount) implements Request {
	}

}
