package com.example.totals;

import io.omnipaxos.autoconfigure.ReplicatedEntry;

@ReplicatedEntry(snapshotter = KeyValueSnapshot.Latest.class)
record KeyValue(String key, long value) {
}
