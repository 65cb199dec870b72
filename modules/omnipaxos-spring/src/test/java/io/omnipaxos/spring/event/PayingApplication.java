package io.omnipaxos.spring.event;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.spring.event.Seats.Book;
import io.omnipaxos.spring.event.Seats.Booked;
import io.omnipaxos.spring.event.Seats.Paid;
import io.omnipaxos.storage.file.FileStorageFactory;

/** A process that books a seat, and calls a bank that does not answer. */
final class PayingApplication {

	private PayingApplication() {
	}

	/**
	 * Books a seat, and then runs until it is killed.
	 * @param args directory of the files
	 */
	public static void main(String[] args) {
		start(Path.of(args[0]), false).seats().submit(new Book("A1", "Ann")).join();
		new CompletableFuture<>().join();
	}

	/** Starts the application on its files. */
	static ProjectingApplication start(Path directory, boolean answering) {
		Bank.called = bank(directory);
		Bank.answering = answering;
		return new ProjectingApplication(new FileStorageFactory(directory.resolve("log"), "seats", new NodeId(1)),
				ProjectingApplication.database("paying"), Bank.class);
	}

	/** Returns the file with the key of each call. */
	static Path bank(Path directory) {
		return directory.resolve("bank");
	}

	/** Runs the application in a process, and kills it once the bank was called. */
	static void runAndKillWhileItPays(Path directory) throws IOException, InterruptedException {
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
				PayingApplication.class.getName(), directory.toString())
			.redirectErrorStream(true)
			.start();
		try (BufferedReader output = process.inputReader()) {
			String line = output.readLine();
			while (line != null && !line.equals(Bank.CALLED)) {
				line = output.readLine();
			}
		}
		finally {
			process.destroyForcibly().waitFor();
		}
	}

	static class Bank {

		static final String CALLED = "called";

		static volatile Path called = Path.of("");

		static volatile boolean answering;

		@Effect(name = "payment")
		Paid pay(Event<Booked> event) {
			try {
				Files.write(called, List.of(event.key()), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			System.out.println(CALLED);
			if (!answering) {
				new CompletableFuture<>().join();
			}
			return new Paid(event.value().seat());
		}

	}

}
