package com.example.entries;

import io.omnipaxos.autoconfigure.ReplicatedEntry;

@ReplicatedEntry
public record KeyValue(String key, long value, boolean deleted) {

	public KeyValue(String key, long value) {
		this(key, value, false);
	}

}
