package com.example.settings;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.omnipaxos.autoconfigure.ReplicatedEntry;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Snapshotter;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.Projections;
import io.omnipaxos.spring.event.StartOver;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A store on the plain log, which each node queries in its own file of H2. */
@SpringBootApplication
public class SettingsService {

	public static void main(String[] args) {
		SpringApplication.run(SettingsService.class, args);
	}

	@ReplicatedEntry(snapshotter = Latest.class, retain = 50)
	record Change(String name, String content) {
	}

	record Snapshot(Map<String, String> contents) {
	}

	static class Latest implements Snapshotter<Change, Snapshot> {

		@Override
		public Snapshot create(List<Change> entries) {
			return new Snapshot(entries.stream()
				.collect(Collectors.toMap(Change::name, Change::content, (earlier, later) -> later)));
		}

		@Override
		public Snapshot merge(Snapshot base, Snapshot delta) {
			base.contents().putAll(delta.contents());
			return base;
		}

	}

	@Projection(name = "settings")
	record Table(Settings settings) {

		@OnEvents
		void on(Change change) {
			Setting row = new Setting();
			row.name = change.name();
			row.content = change.content();
			this.settings.save(row);
		}

		@StartOver
		void startOver(Snapshot snapshot) {
			this.settings.deleteAll();
			snapshot.contents().forEach((name, content) -> on(new Change(name, content)));
		}

	}

	@RestController
	record Routes(ReplicatedLog<Change> log, Projections projections, Settings settings, OmniPaxosNode node) {

		@PostMapping("/settings/{name}/{content}")
		CompletableFuture<Appended> set(@PathVariable String name, @PathVariable String content) {
			return this.log.append(new Change(name, content));
		}

		@GetMapping("/settings/{name}")
		String get(@PathVariable String name) {
			this.projections.catchUp("settings");
			return local(name);
		}

		@GetMapping("/local/{name}")
		String local(@PathVariable String name) {
			return this.settings.findById(name).map((row) -> row.content).orElse("");
		}

		@GetMapping("/leader")
		long leader() {
			return this.log.leader().orElseThrow().value();
		}

		@PostMapping("/members/{pid}")
		CompletableFuture<String> add(@PathVariable long pid) {
			return this.node.changeMembers(MemberChange.adding(pid), Duration.ofMinutes(1)).thenApply(String::valueOf);
		}

	}

}
