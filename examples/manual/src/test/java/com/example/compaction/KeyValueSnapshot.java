package com.example.compaction;

import java.util.Map;

public record KeyValueSnapshot(Map<String, Long> values) {
}
