package io.omnipaxos.autoconfigure.stream;

import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonView;
import org.jspecify.annotations.Nullable;

import org.springframework.core.MethodParameter;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ResponseEntity;
import org.springframework.util.Assert;

/** A stream that a controller has returned, with the head of its response. */
record Answer(ChangeStream<?> stream, HttpStatusCode status, HttpHeaders headers) {

	static final String LAST_EVENT_ID = "Last-Event-ID";

	static boolean mayBeStream(Class<?> type) {
		return type == ChangeStream.class || ResponseEntity.class.isAssignableFrom(type);
	}

	static boolean isStream(@Nullable Object value) {
		return ((value instanceof ResponseEntity<?> entity) ? entity.getBody() : value) instanceof ChangeStream;
	}

	/**
	 * Returns the answer of a controller.
	 * @param returned return type of its method, which may have {@link JsonView}
	 */
	static Answer of(Object value, MethodParameter returned) {
		HttpHeaders headers = Connection.headers();
		if (value instanceof ResponseEntity<?> entity) {
			headers.putAll(entity.getHeaders());
			return new Answer(inViewOf(returned, Objects.requireNonNull(entity.getBody())), entity.getStatusCode(),
					headers);
		}
		return new Answer(inViewOf(returned, value), HttpStatus.OK, headers);
	}

	private static ChangeStream<?> inViewOf(MethodParameter returned, Object value) {
		ChangeStream<?> stream = (ChangeStream<?>) value;
		JsonView annotation = returned.getMethodAnnotation(JsonView.class);
		if (annotation == null) {
			return stream;
		}
		Assert.state(annotation.value().length == 1, () -> "@JsonView must name one class on " + returned.getMethod());
		return stream.inJsonView(annotation.value()[0]);
	}

}
