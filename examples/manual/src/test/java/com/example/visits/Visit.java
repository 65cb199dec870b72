package com.example.visits;

import io.omnipaxos.autoconfigure.ReplicatedEntry;

@ReplicatedEntry(retain = 100)
public record Visit(String page) {
}
