package com.example.entries;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.omnipaxos.autoconfigure.ReplicatedEntry;

@ReplicatedEntry(name = "keyValue")
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, defaultImpl = Change.Put.class)
public sealed interface Change {

	record Put(String key, long value) implements Change {
	}

	record Delete(String key) implements Change {
	}

}
