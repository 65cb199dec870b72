package io.omnipaxos.sample.kv;

import java.util.Objects;
import java.util.concurrent.TimeoutException;

import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Answers for exceptions of the store. Those for exceptions of OmniPaxos are part of the
 * starter, and have the same form.
 */
@RestControllerAdvice
class ProblemAdvice {

	/** The cluster is healthy, but will never accept such an entry. */
	static ErrorResponseException tooLarge(IllegalArgumentException ex) {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(HttpStatus.CONTENT_TOO_LARGE, ex.getMessage());
		problem.setProperty("outcome", "not-written");
		return new ErrorResponseException(HttpStatus.CONTENT_TOO_LARGE, problem, ex);
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> timeout(TimeoutException ex, HttpMethod method) {
		return unknown("timeout", 1, Objects.requireNonNullElse(ex.getMessage(), "The cluster did not answer in time"),
				method);
	}

	/** Reports that the operation may have completed, or may complete later. */
	static ResponseEntity<ProblemDetail> unknown(String reason, int retryAfterSeconds, @Nullable String detail,
			HttpMethod method) {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, detail);
		problem.setProperty("code", reason);
		problem.setProperty("reason", reason);
		if (method != HttpMethod.GET) {
			problem.setProperty("outcome", "unknown");
		}
		return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE)
			.header(HttpHeaders.RETRY_AFTER, Integer.toString(retryAfterSeconds))
			.body(problem);
	}

}
