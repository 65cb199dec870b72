package io.omnipaxos.http.internal.sending;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.support.internal.threads.DaemonThread;

/**
 * Waits for each answer on a separate thread. {@link HttpClient#sendAsync} would deliver
 * it through the JDK's common pool, which the application may occupy.
 */
public final class Exchanges {

	private Exchanges() {
	}

	/**
	 * Sends a request.
	 * @return the answer with the beginning of its text; cancelling this future closes
	 * the connection
	 */
	public static CompletableFuture<HttpResponse<String>> start(HttpClient client, HttpRequest request) {
		CompletableFuture<HttpResponse<String>> answer = new CompletableFuture<>();
		Thread thread = DaemonThread.of(() -> send(client, request, answer), "omnipaxos-request");
		try {
			thread.start();
		}
		catch (OutOfMemoryError ex) {
			// Java reports in this way that a thread can't be started.
			return CompletableFuture.failedFuture(ex);
		}
		var _ = answer.whenComplete((response, failure) -> {
			if (answer.isCancelled()) {
				thread.interrupt();
			}
		});
		return answer;
	}

	private static void send(HttpClient client, HttpRequest request, CompletableFuture<HttpResponse<String>> answer) {
		try {
			answer.complete(client.send(request, (response) -> new LimitedText()));
		}
		catch (IOException ex) {
			// The client wraps the failure, to add the stack of this thread.
			answer.completeExceptionally(Objects.requireNonNullElse(ex.getCause(), ex));
		}
		catch (InterruptedException | RuntimeException | OutOfMemoryError ex) {
			answer.completeExceptionally(ex);
		}
	}

}
