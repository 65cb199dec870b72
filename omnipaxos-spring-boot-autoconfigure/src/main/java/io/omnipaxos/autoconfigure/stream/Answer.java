package io.omnipaxos.autoconfigure.stream;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ResponseEntity;

/** A stream that a controller has returned, with the head of its response. */
record Answer(ChangeStream<?> stream, HttpStatusCode status, HttpHeaders headers) {

	static final String LAST_EVENT_ID = "Last-Event-ID";

	static boolean mayBeStream(Class<?> type) {
		return type == ChangeStream.class || ResponseEntity.class.isAssignableFrom(type);
	}

	static boolean isStream(@Nullable Object value) {
		return ((value instanceof ResponseEntity<?> entity) ? entity.getBody() : value) instanceof ChangeStream;
	}

	static Answer of(Object value) {
		HttpHeaders headers = Connection.headers();
		if (value instanceof ResponseEntity<?> entity) {
			headers.putAll(entity.getHeaders());
			return new Answer((ChangeStream<?>) Objects.requireNonNull(entity.getBody()), entity.getStatusCode(),
					headers);
		}
		return new Answer((ChangeStream<?>) value, HttpStatus.OK, headers);
	}

}
