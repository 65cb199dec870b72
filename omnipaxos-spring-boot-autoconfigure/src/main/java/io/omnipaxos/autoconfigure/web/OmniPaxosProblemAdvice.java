package io.omnipaxos.autoconfigure.web;

import java.util.Locale;
import java.util.Objects;

import io.omnipaxos.autoconfigure.internal.RequestCode;
import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.core.CompactionException;
import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.node.NoQuorumException;
import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.node.PartlyAppendedException;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.SubscriptionEndedException;
import io.omnipaxos.node.WritesRefusedException;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.MissingDataException;
import io.omnipaxos.node.state.AnswerUnknownException;
import io.omnipaxos.node.state.RequestIdReusedException;
import io.omnipaxos.node.state.StateStatus.Condition;
import io.omnipaxos.node.state.StateUnavailableException;
import io.omnipaxos.support.internal.text.LogLines;
import jakarta.servlet.http.HttpServletRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.async.AsyncRequestTimeoutException;

/**
 * Tells clients why a request has failed, when to try again, and, unless they only read,
 * whether the write was made. {@code unknown} means that the entry or command may be in
 * the log, now or later. The application's own advice has precedence. Tests of a single
 * controller have to import this class.
 *
 * @since 0.1.0
 */
@RestControllerAdvice
@Order(Ordered.LOWEST_PRECEDENCE)
public class OmniPaxosProblemAdvice {

	private static final Logger logger = LoggerFactory.getLogger(OmniPaxosProblemAdvice.class);

	private static final String NOT_WRITTEN = "not-written";

	private static final String UNKNOWN = "unknown";

	@ExceptionHandler
	ResponseEntity<ProblemDetail> refused(AppendRefusedException ex, HttpMethod method) {
		if (ex instanceof NoQuorumException) {
			return unavailable(HealthCode.NO_QUORUM, NOT_WRITTEN, 2, ex, method);
		}
		if (ex instanceof MissingDataException missing) {
			return unavailable(missing.code(), NOT_WRITTEN, 10, ex, method);
		}
		if (ex instanceof WritesRefusedException) {
			return unavailable(HealthCode.SECOND_CLUSTER, NOT_WRITTEN, 10, ex, method);
		}
		if (ex instanceof OverloadedException) {
			return unavailable(RequestCode.OVERLOADED, NOT_WRITTEN, 1, ex, method);
		}
		return (ex instanceof LogSealedException) ? unavailable(RequestCode.SEALED, NOT_WRITTEN, 10, ex, method)
				: stopped(NOT_WRITTEN, ex, method);
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> outcomeUnknown(OutcomeUnknownException ex, HttpMethod method) {
		return stopped(UNKNOWN, ex, method);
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> partlyAppended(PartlyAppendedException ex, HttpMethod method) {
		return unavailable(RequestCode.SEALED, "partly-written", 10, ex, method);
	}

	/** A subscription that has not failed was closed, because this node is stopping. */
	@ExceptionHandler
	ResponseEntity<ProblemDetail> notApplying(SubscriptionEndedException ex, HttpMethod method) {
		return (ex.getCause() != null) ? unavailable(RequestCode.NOT_APPLYING, UNKNOWN, 10, ex, method)
				: stopped(UNKNOWN, ex, method);
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> notApplying(StateUnavailableException ex, HttpMethod method) {
		return unavailable(RequestCode.NOT_APPLYING, NOT_WRITTEN, 10, ex, method);
	}

	/** The same request returns the result if it has a request id. */
	@ExceptionHandler
	ResponseEntity<ProblemDetail> answerUnknown(AnswerUnknownException ex, HttpMethod method) {
		return unavailable(RequestCode.ANSWER_UNKNOWN, "written", 1, ex, method);
	}

	@ExceptionHandler
	ProblemDetail reused(RequestIdReusedException ex) {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(HttpStatus.UNPROCESSABLE_CONTENT, ex.getMessage());
		problem.setProperty("reason", "request-id-reused");
		problem.setProperty("outcome", NOT_WRITTEN);
		return problem;
	}

	/**
	 * Spring MVC has ended the request, and the command may still be decided. Reads and
	 * event streams are left to Spring.
	 */
	@ExceptionHandler
	ResponseEntity<ProblemDetail> timedOut(AsyncRequestTimeoutException ex, HttpMethod method) {
		if (method == HttpMethod.GET) {
			throw ex;
		}
		return unavailable(RequestCode.TIMED_OUT, UNKNOWN, 2, ex, method);
	}

	/**
	 * The cluster is healthy, but the request is not possible for this log, or not yet.
	 */
	@ExceptionHandler
	ProblemDetail notCompacted(CompactionException ex) {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT,
				"%s. %s".formatted(ex.getMessage(), whatToDo(ex.reason())));
		problem.setProperty("reason", ex.reason().name().toLowerCase(Locale.ROOT).replace('_', '-'));
		return problem;
	}

	private static String whatToDo(CompactionException.Reason reason) {
		return switch (reason) {
			case UNDECIDED -> "Try again when this node has decided that much, or use a lower index";
			case ALREADY_COMPACTED -> "There is nothing to do, except for a higher index";
			case NOT_DECIDED_EVERYWHERE ->
				"Try again when every node runs and has decided that much, or use a lower index";
			case STOP_SIGN -> "Use a lower index";
			case NOT_LEADER -> "Send the request to the leader, which /actuator/omnipaxos shows";
			case NO_SNAPSHOTTER -> "Define a snapshotter for its entries, or trim it at its leader";
		};
	}

	/**
	 * Closes the connection after the answer. Otherwise, a client could send another
	 * request on it just when the web server closes it, and would not know whether that
	 * was received.
	 */
	private static ResponseEntity<ProblemDetail> stopped(String outcome, RuntimeException ex, HttpMethod method) {
		ResponseEntity.BodyBuilder answer = answer(10);
		if (!isHttp2()) {
			answer.header(HttpHeaders.CONNECTION, "close");
		}
		return answer.body(problem(RequestCode.STOPPED, outcome, ex, method));
	}

	/**
	 * HTTP/2 has no such header, and clients reject answers with it. Spring WebFlux
	 * provides no request here, but its server removes the header.
	 */
	private static boolean isHttp2() {
		RequestAttributes attributes = RequestContextHolder.getRequestAttributes();
		return attributes != null
				&& attributes
					.resolveReference(RequestAttributes.REFERENCE_REQUEST) instanceof HttpServletRequest request
				&& request.getProtocol().startsWith("HTTP/2");
	}

	private static ResponseEntity<ProblemDetail> unavailable(Enum<?> reason, String outcome, int retryAfterSeconds,
			RuntimeException ex, HttpMethod method) {
		return answer(retryAfterSeconds).body(problem(reason, outcome, ex, method));
	}

	private static ResponseEntity.BodyBuilder answer(int retryAfterSeconds) {
		return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE)
			.header(HttpHeaders.RETRY_AFTER, Integer.toString(retryAfterSeconds));
	}

	private static ProblemDetail problem(Enum<?> reason, String outcome, RuntimeException ex, HttpMethod method) {
		if (logger.isDebugEnabled()) {
			logger.debug("A request is answered with '{}'", reason, LogLines.escape(ex));
		}
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, detail(reason));
		problem.setProperty("code", code(reason, ex).toString());
		problem.setProperty("reason", reason.toString());
		if (method != HttpMethod.GET) {
			problem.setProperty("outcome", outcome);
		}
		return problem;
	}

	/**
	 * The exception's message is for operators, and may quote the data of other users.
	 */
	private static String detail(Enum<?> reason) {
		if (reason instanceof RequestCode request) {
			return switch (request) {
				case OVERLOADED -> "This node is overloaded. Try again later";
				case SEALED -> "The log is sealed on this node. Try another node";
				case STOPPED -> "The log is not running on this node. Try another node";
				case NOT_APPLYING -> "This node does not apply its log at the moment. Try another node";
				case ANSWER_UNKNOWN -> "The command was applied, but its result is no longer known";
				case TIMED_OUT -> "The request was not answered in time, and may still be executed";
			};
		}
		return (reason == HealthCode.NO_QUORUM) ? "This node can't reach a majority of the nodes, or its database"
				: "This node takes no writes at the moment. Its health has the reason";
	}

	/** Returns the code that health reports, if it is more specific than the reason. */
	private static Enum<?> code(Enum<?> reason, RuntimeException ex) {
		Throwable cause = ex.getCause();
		if (ex instanceof ReplicaStoppedException && cause != null) {
			return HealthCode.of(cause);
		}
		Condition condition = (ex instanceof StateUnavailableException unavailable) ? unavailable.condition() : null;
		return (condition != null) ? Objects.<Enum<?>>requireNonNullElse(HealthCode.of(condition), reason) : reason;
	}

}
