package com.example.totals;

import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.spring.event.Projections;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
record Imports(ReplicatedLog<KeyValue> log, Projections projections, JsonMapper json) {

	@PostMapping(path = "/import", consumes = "application/json")
	ResponseEntity<Imported> importAll(InputStream body) {
		ObjectReader reader = this.json.readerFor(KeyValue.class).without(DeserializationFeature.ACCEPT_FLOAT_AS_INT);
		JsonParser parser = reader.createParser(body);
		long imported = 0;
		try (parser) {
			Iterator<KeyValue> entries = reader.readValues(parser);
			while (entries.hasNext()) {
				imported += this.log.appendAll(nextPortion(entries)).orTimeout(1, TimeUnit.MINUTES).join().size();
				this.projections.catchUp("key-values", Duration.ofMinutes(1));
			}
			return ResponseEntity.ok(new Imported(imported, "done"));
		}
		catch (JacksonException | IllegalArgumentException ex) {
			String result = "Line %s: %s".formatted(parser.currentLocation().getLineNr(), ex.getMessage());
			return ResponseEntity.badRequest().body(new Imported(imported, result));
		}
		catch (CompletionException ex) {
			return ResponseEntity.status(503).body(new Imported(imported, "Not confirmed: " + ex.getCause()));
		}
	}

	private static List<KeyValue> nextPortion(Iterator<KeyValue> entries) {
		List<KeyValue> portion = new ArrayList<>();
		while (portion.size() < 1_000 && entries.hasNext()) {
			KeyValue entry = entries.next();
			if (entry == null || entry.key() == null || entry.key().length() > 100) {
				throw new IllegalArgumentException("An entry needs a key of at most 100 characters");
			}
			portion.add(entry);
		}
		return portion;
	}

	record Imported(long entries, String result) {
	}

}
