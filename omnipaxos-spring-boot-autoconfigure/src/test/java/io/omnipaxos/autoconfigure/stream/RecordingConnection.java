package io.omnipaxos.autoconfigure.stream;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;

import static org.awaitility.Awaitility.await;

/** Keeps what a hub writes, and can stop reading. */
class RecordingConnection implements Connection {

	private static final Pattern FIELD = Pattern.compile("(?m)^(\\w+): ?(.*)$");

	final List<String> writes = new CopyOnWriteArrayList<>();

	/** Completes with "closed", "aborted", or the status of a refusal. */
	final CompletableFuture<String> end = new CompletableFuture<>();

	@Nullable Listener listener;

	volatile boolean showsProgress = true;

	private volatile long allowedWrites;

	RecordingConnection(long allowedWrites) {
		this.allowedWrites = allowedWrites;
	}

	void readAgain() {
		this.allowedWrites = Long.MAX_VALUE;
		Objects.requireNonNull(this.listener).onReady();
	}

	String text() {
		return String.join("", this.writes);
	}

	List<String> values(String field) {
		return FIELD.matcher(text())
			.results()
			.filter((line) -> line.group(1).equals(field))
			.map((line) -> line.group(2))
			.toList();
	}

	RecordingConnection awaitEvents(int count) {
		await().until(() -> values("event").size() >= count && text().endsWith("\n\n"));
		return this;
	}

	@Override
	public boolean isReady() {
		return this.writes.size() < this.allowedWrites;
	}

	@Override
	public boolean showsProgress() {
		return this.showsProgress;
	}

	@Override
	public void write(byte[] bytes) {
		this.writes.add(new String(bytes, StandardCharsets.UTF_8));
	}

	@Override
	public void close() {
		this.end.complete("closed");
	}

	@Override
	public void refuse(HttpStatus status, String reason) {
		this.end.complete(String.valueOf(status.value()));
	}

	@Override
	public void abort() {
		this.end.complete("aborted");
	}

}
