package com.example.ballots;

import io.omnipaxos.autoconfigure.ReplicatedEntry;

@ReplicatedEntry
record Ballot(String voter, String choice) {
}
