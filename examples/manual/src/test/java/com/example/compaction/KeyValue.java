package com.example.compaction;

import io.omnipaxos.autoconfigure.ReplicatedEntry;

@ReplicatedEntry(snapshotter = KeyValueSnapshotter.class)
public record KeyValue(String key, long value) {
}
