package io.omnipaxos.http.internal.sending;

import io.omnipaxos.support.internal.threads.Backoff;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.StreamSettings;
import io.omnipaxos.http.internal.recognising.Causes;
import io.omnipaxos.http.internal.recognising.Reception;
import io.omnipaxos.http.internal.sending.StreamClient.Conversation;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.TransportHandler;
import io.omnipaxos.node.wire.FrameCodec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a stream to a peer open: it asks, opens the stream, monitors it, and reconnects.
 * If streams do not arrive, short requests replace them until they do.
 * <p>
 * All of this runs on the executor's single thread. Any thread may send messages.
 */
public final class PeerLink {

	private static final Logger logger = LoggerFactory.getLogger(PeerLink.class);

	private static final int PROBE_MILLIS = 500;

	private final StreamClient client;

	private final FrameCodec codec;

	private final StreamSettings settings;

	private final ScheduledExecutorService executor;

	private final TransportHandler handler;

	private final PeerTraffic traffic = new PeerTraffic();

	private final Retry retry;

	private final LinkLog log;

	private final StreamTrials trials;

	private volatile @Nullable StreamAttempt attempt;

	private volatile String detail = "not opened yet";

	/** The last attempt has not come as far as a connection. */
	private volatile boolean unreachable;

	/** The last connection state that was reported to the node. */
	private boolean connected;

	private @Nullable Future<?> watching;

	private boolean closed;

	/**
	 * Creates a link, which has to be opened.
	 * @param client sends requests to the peer
	 * @param codec writes frames
	 * @param settings settings
	 * @param executor executor of a single thread
	 * @param handler notified of changes of the connection
	 * @param names returns names of nodes that are better than their numbers
	 */
	public PeerLink(StreamClient client, FrameCodec codec, StreamSettings settings, ScheduledExecutorService executor,
			TransportHandler handler, Supplier<Map<NodeId, String>> names) {
		this.client = client;
		this.codec = codec;
		this.settings = settings;
		this.executor = executor;
		this.handler = handler;
		this.log = new LinkLog(client.peer(), names);
		this.trials = new StreamTrials(client, settings.maxBackoff(), this::later, () -> this.attempt, this::goOn);
		this.retry = new Retry(executor, orLater(this::ask), new Backoff(settings.minBackoff(), settings.maxBackoff()));
	}

	public void open() {
		execute(orLater(this::ask));
		long period = Math.max(1, this.settings.silenceTimeout().toNanos() / 4);
		this.watching = this.executor.scheduleWithFixedDelay(guarded(this::watch), period, period,
				TimeUnit.NANOSECONDS);
	}

	private void execute(Runnable step) {
		this.executor.execute(guarded(step));
	}

	/** Schedules a step, which is skipped if the link is closed by then. */
	private void later(Runnable step, Duration pause) {
		this.executor.schedule(guarded(() -> {
			if (!this.closed) {
				step.run();
			}
		}), pause.toNanos(), TimeUnit.NANOSECONDS);
	}

	private Runnable guarded(Runnable step) {
		return () -> {
			try {
				step.run();
			}
			catch (RuntimeException | OutOfMemoryError ex) {
				logger.error("Error in the link to {}", this.client.peer(), ex);
			}
		};
	}

	/**
	 * Returns a step that ends with a stream or with another attempt. If it fails, there
	 * is another attempt, too, even if no thread could be started, which Java reports as
	 * an OutOfMemoryError.
	 */
	private Runnable orLater(Runnable step) {
		return () -> {
			try {
				step.run();
			}
			catch (RuntimeException | OutOfMemoryError ex) {
				logger.debug("Error in the link to {}", this.client.peer(), ex);
				openLater(this.client.uri(), "is not connected because of an error on this node: " + ex, false);
			}
		};
	}

	/** Queues a message, or drops it. Has to be followed by {@link #flush()}. */
	public void send(String log, Envelope envelope) {
		StreamAttempt current = this.attempt;
		if (current == null || !current.isOpen() || !current.outgoing().offer(log, envelope)) {
			this.traffic.dropped(1);
		}
	}

	public void flush() {
		StreamAttempt current = this.attempt;
		if (current != null) {
			current.outgoing().flush();
		}
	}

	public PeerTraffic traffic() {
		return this.traffic;
	}

	public PeerConnection connection() {
		StreamAttempt current = this.attempt;
		return new PeerConnection(current != null && current.isOpen(), this.detail, this.traffic.messagesSent(),
				this.traffic.messagesDropped(), this.traffic.bytesSent(), this.traffic.bytesReceived());
	}

	/**
	 * Returns whether nothing listens at the address of the peer. Asks with a socket,
	 * because the HTTP client has the same exception for a host without a route. Blocks.
	 */
	boolean isRefused() {
		if (!this.unreachable) {
			return false;
		}
		URI address = this.client.uri();
		int port = (address.getPort() >= 0) ? address.getPort() : "https".equals(address.getScheme()) ? 443 : 80;
		try (Socket socket = new Socket()) {
			socket.connect(new InetSocketAddress(address.getHost(), port), PROBE_MILLIS);
			return false;
		}
		catch (IOException ex) {
			return ex instanceof ConnectException;
		}
	}

	/**
	 * Handles that the peer has opened a stream to this node, which shows that it is
	 * running.
	 */
	public void peerOpened() {
		execute(this.retry::hurry);
	}

	/**
	 * Ends the stream normally, to open another one after a pause. This also asks the
	 * peer to reconnect. Waiting messages are dropped, as the protocol sends them again,
	 * and they would delay the next heartbeats.
	 */
	public void renew() {
		execute(this::leave);
	}

	private void ask() {
		if (this.closed) {
			return;
		}
		Conversation next = this.client.begin();
		next.ask().whenComplete((answer, failure) -> execute(orLater(() -> asked(next, answer, failure))));
	}

	private void asked(Conversation next, @Nullable StreamAnswer answer, @Nullable Throwable failure) {
		if (this.closed) {
			return;
		}
		this.unreachable = Causes.find(ConnectException.class, failure) != null;
		String objection = (answer != null) ? next.objectionTo(answer) : StreamClient.objectionIn(failure);
		if (answer != null && answer.isAccepted() && objection == null) {
			Reception reception = answer.reception();
			if (!reception.replaced()) {
				begin(next, answer);
				return;
			}
			this.handler.replaced(this.client.peer(), reception.configurationId());
		}
		missed();
		if (answer == null || objection != null || answer.isOfAnotherNode()) {
			this.client.lookElsewhere();
		}
		if (answer != null && !answer.isAccepted()) {
			openLater(next.address(), "refused the stream: " + answer, answer.isTemporary());
		}
		else if (answer != null && objection == null) {
			openLater(next.address(), "knows this node with another storage, which contained its promises. This node"
					+ " follows the others without a vote until you add it again", false);
		}
		else if (objection != null) {
			openLater(next.address(), "is not accepted by this node: " + objection, false);
		}
		else {
			boolean away = Causes.find(SSLException.class, failure) == null;
			openLater(next.address(),
					"cannot be reached: " + this.client.diagnosis().ofQuestion(failure, next.address()), away);
		}
	}

	private void begin(Conversation next, StreamAnswer answer) {
		SendQueue queue = new SendQueue(this.settings.maxQueuedMessages(), this.settings.maxQueuedBytes());
		Backlog backlog = new Backlog(queue, this.codec, this.traffic);
		StreamAttempt begun;
		if (this.trials.areHeldBack()) {
			OutgoingSeries series = new OutgoingSeries(backlog,
					(number, last, body) -> next.send(answer, number, last, body), this.executor);
			begun = StreamAttempt.of(series);
			execute(() -> opened(series));
		}
		else {
			OutgoingStream stream = new OutgoingStream(backlog, (open) -> execute(() -> opened(open)));
			begun = StreamAttempt.of(stream, next.number(), next.open(answer, stream));
		}
		this.attempt = begun;
		begun.answer().whenComplete((last, failure) -> execute(orLater(() -> ended(begun, last, failure))));
	}

	private void opened(Outgoing outgoing) {
		StreamAttempt current = this.attempt;
		if (current == null || current.outgoing() != outgoing || this.closed) {
			return;
		}
		current.opened();
		this.client.found();
		this.detail = (current.isSeries() ? "short requests to " : "stream to ") + this.client.uri();
		this.log.connected(this.client.uri(), current.isSeries() ? "short requests" : "a stream");
		this.connected = true;
		this.handler.connected(this.client.peer());
		this.trials.opened(current);
	}

	/** Handles a failed attempt to open a stream. */
	private void missed() {
		if (this.connected) {
			this.connected = false;
			this.handler.disconnected(this.client.peer());
		}
	}

	/** Switches between a stream and short requests, without a pause. */
	private void goOn(String reason) {
		if (this.trials.areHeldBack()) {
			missed();
		}
		StreamAttempt current = this.attempt;
		if (current != null) {
			this.detail = reason;
			this.retry.reset(true);
			current.abort(reason);
		}
	}

	private void ended(StreamAttempt ended, @Nullable StreamAnswer last, @Nullable Throwable failure) {
		ended.outgoing().clear();
		this.attempt = null;
		if (this.closed) {
			return;
		}
		boolean inOrder = last != null && last.isAccepted();
		if (ended.isOpen() && ended.ageNanos() > this.settings.maxBackoff().toNanos()) {
			this.retry.reset(!inOrder);
		}
		openLater(this.client.uri(), ended.describeEnd(last, this.client.diagnosis().ofStream(failure)),
				inOrder && !ended.isGivenUp());
	}

	/**
	 * Schedules the next attempt to open a stream, and logs the reason.
	 * @param address address of the last attempt
	 * @param away whether the peer is expected to reconnect itself
	 */
	private void openLater(URI address, String reason, boolean away) {
		this.detail = reason;
		this.log.missed(address, reason, away);
		this.retry.later(away);
	}

	/** Detects lost connections of which neither end was notified. */
	private void watch() {
		StreamAttempt current = this.attempt;
		if (current == null || current.isGivenUp()) {
			return;
		}
		long limit = this.settings.silenceTimeout().toNanos();
		if (current.ageNanos() > limit && this.traffic.silentNanos() > limit) {
			missed();
			String reason = "is not answering: no data were received for %s ms"
				.formatted(this.settings.silenceTimeout().toMillis());
			// Possibly only the other direction is lost, which only the peer can reopen.
			// It
			// does so if this stream ends normally, but not if it is aborted.
			current.giveUp(reason);
			abortLater(current, reason);
		}
		else if (current.outgoing().stuckNanos() > limit) {
			missed();
			current.abort("is not answering: it accepted no data for %s ms"
				.formatted(this.settings.silenceTimeout().toMillis()));
		}
	}

	private void leave() {
		StreamAttempt current = this.attempt;
		if (current != null) {
			current.outgoing().leave();
			abortLater(current, "is not answering: the peer did not answer the end of the stream");
		}
	}

	/** Aborts a stream if the peer does not confirm its end in time. */
	private void abortLater(StreamAttempt current, String reason) {
		long limit = this.settings.answerTimeout().toNanos();
		this.executor.schedule(() -> current.abort(reason), limit, TimeUnit.NANOSECONDS);
	}

	/** Aborts the stream, if there still is one. */
	public void cut() {
		StreamAttempt current = this.attempt;
		if (current != null) {
			current.abort("this node is stopping");
		}
	}

	/** Closes the link to a node that is no longer a peer. */
	public void leaveForGood() {
		Future<?> watch = this.watching;
		if (watch != null) {
			watch.cancel(false);
		}
		close();
		this.executor.schedule(this::cut, this.settings.answerTimeout().toNanos(), TimeUnit.NANOSECONDS);
	}

	/**
	 * Ends the stream normally, and opens no other.
	 * @return completes when the peer has confirmed the end
	 */
	public CompletableFuture<StreamAnswer> close() {
		return CompletableFuture.supplyAsync(() -> {
			this.closed = true;
			this.detail = "closed";
			StreamAttempt current = this.attempt;
			if (current == null) {
				return CompletableFuture.completedFuture(StreamAnswer.NONE);
			}
			current.outgoing().finish();
			return current.answer();
		}, this.executor).thenCompose(Function.identity());
	}

}
