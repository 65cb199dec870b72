package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.UnknownPositionException;

import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Streams the changes of the store as server-sent events. */
@RestController
class Changes {

	/** A client then connects again, and so leaves a node that was cut off. */
	private static final long STREAM_MILLIS = 60_000;

	private final Set<Subscription> watches = ConcurrentHashMap.newKeySet();

	private final ReplicatedLog<KeyValue> log;

	Changes(ReplicatedLog<KeyValue> log) {
		this.log = log;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	@GetMapping("/changes")
	SseEmitter changes(@RequestHeader(name = "Last-Event-ID", defaultValue = "") String last) {
		// Its own timeout would block a thread of the server if the client does not read.
		SseEmitter stream = new SseEmitter(0L);
		Subscription watch = this.log.watch(last, (entry, position) -> stream.send(event(entry).id(position)));
		this.watches.add(watch);
		watch.reached(0).thenRun(() -> sendHeaders(stream));
		watch.ended().whenComplete((closed, failure) -> {
			this.watches.remove(watch);
			if (watch.failure().orElse(null) instanceof UnknownPositionException unknown) {
				stream.completeWithError(unknown);
			}
			else {
				stream.complete();
			}
		});
		watch.ended().completeOnTimeout(null, STREAM_MILLIS, TimeUnit.MILLISECONDS).thenRun(watch::close);
		stream.onCompletion(watch::close);
		return stream;
	}

	/** The position is accepted, and the next change may be far away. */
	private static void sendHeaders(SseEmitter stream) {
		try {
			stream.send(SseEmitter.event().comment("watching"));
		}
		catch (IOException ex) {
			stream.completeWithError(ex);
		}
	}

	private static SseEmitter.SseEventBuilder event(LogEntry<KeyValue> entry) {
		if (entry instanceof LogEntry.Decided<KeyValue> decided) {
			return SseEmitter.event().name("change").data(decided.value());
		}
		if (entry instanceof LogEntry.Snapshotted<KeyValue> snapshotted) {
			return SseEmitter.event().name("snapshot").data(snapshotted.snapshot());
		}
		if (entry instanceof LogEntry.Trimmed<KeyValue> trimmed) {
			return SseEmitter.event().name("gap").data(trimmed);
		}
		return SseEmitter.event();
	}

	@ExceptionHandler({ UnknownPositionException.class, IllegalArgumentException.class })
	ResponseEntity<String> refused(RuntimeException ex) {
		HttpStatus status = (ex instanceof UnknownPositionException) ? HttpStatus.GONE : HttpStatus.BAD_REQUEST;
		return ResponseEntity.status(status).contentType(MediaType.TEXT_PLAIN).body(ex.getMessage());
	}

	/** A graceful shutdown would otherwise wait for the open streams. */
	@EventListener(ContextClosedEvent.class)
	void endStreams() {
		this.watches.forEach(Subscription::close);
	}

}
