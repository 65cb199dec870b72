package io.omnipaxos.sample.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Has workflows that soon leave the heap. It also runs on the previous release. */
@RestController
@EnableAutoConfiguration
public class RestingApplication {

	private static final String TEXT = "t".repeat(20_000);

	private final DurableWork work;

	RestingApplication(DurableWork work) {
		this.work = work;
	}

	public static void main(String[] args) {
		new SpringApplication(RestingApplication.class, Methods.class).run(args);
	}

	@PostMapping("/start")
	CompletableFuture<Boolean> start(String method, int number) {
		String id = method + "-" + number;
		return this.work.start(id, method, new Letter(id, TEXT));
	}

	@PostMapping("/answer")
	CompletableFuture<Boolean> answer(int number) {
		return this.work.answer("order-" + number, "approval", number);
	}

	record Letter(String id, String text) {
	}

	/**
	 * Each workflow appends its ID and the key of its step to a file. A second start of
	 * that ID would have another key.
	 */
	static class Methods {

		private final Path file;

		Methods(@Value("${steps.file}") String file) {
			this.file = Path.of(file);
		}

		@Durable(name = "order")
		Integer order(Letter letter, Steps steps) {
			steps.run("note", (key) -> note(letter, key));
			return steps.await("approval", Integer.class);
		}

		@Durable(name = "mail", atOnce = 1)
		void mail(Letter letter, Steps steps) {
			steps.run("note", (key) -> note(letter, key));
		}

		private void note(Letter letter, String key) throws IOException {
			Files.writeString(this.file, letter.id() + " " + key + "\n", StandardOpenOption.CREATE,
					StandardOpenOption.APPEND);
		}

	}

}
