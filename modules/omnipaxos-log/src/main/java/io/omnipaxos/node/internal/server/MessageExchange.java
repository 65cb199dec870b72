package io.omnipaxos.node.internal.server;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;

import io.omnipaxos.core.internal.relay.Relayed;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.NodeMessage;
import io.omnipaxos.core.message.NodeMessage.Answer;
import io.omnipaxos.core.message.NodeMessage.Question;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.Transport;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.support.internal.text.Repetitions;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries questions and answers as messages among those of the protocol. They are dealt
 * with on a separate thread: loading the classes for it alone takes half a second on a
 * busy machine, and the thread that reads from a peer would let the logs wait meanwhile.
 */
public final class MessageExchange implements PeerExchange {

	private static final Logger logger = LoggerFactory.getLogger(MessageExchange.class);

	/**
	 * Maximum number of waiting messages. No question here is guaranteed to get an
	 * answer.
	 */
	private static final int MOST_QUEUED = 256;

	private final NodeId self;

	private final IntSupplier configurationId;

	/** A frame names a log, which is irrelevant for these messages. */
	private final String log;

	private final Transport transport;

	private final Map<String, Answerer> answerers = new ConcurrentHashMap<>();

	/** Answers what this node has no answerer for. */
	private volatile Map<String, Answerer> furtherAnswerers = Map.of();

	private final Map<Long, Asked> asked = new ConcurrentHashMap<>();

	private final OccasionalThread thread;

	private final Repetitions repetitions = new Repetitions();

	private final AtomicInteger queued = new AtomicInteger();

	/** Identifies this run of the node, so that answers to a previous one are ignored. */
	private final AtomicLong lastId = new AtomicLong(ThreadLocalRandom.current().nextLong(1L << 61));

	/**
	 * Creates an exchange.
	 * @param self this node
	 * @param configurationId returns its configuration
	 * @param log name of any log of the node
	 * @param transport transport for the messages
	 */
	public MessageExchange(NodeId self, IntSupplier configurationId, String log, Transport transport) {
		this.self = self;
		this.configurationId = configurationId;
		this.log = log;
		this.transport = transport;
		this.thread = new OccasionalThread("omnipaxos-questions-" + self.value());
	}

	/** Accepts and answers nothing any more. */
	public void stop() {
		this.thread.stop();
	}

	@Override
	public void answer(String topic, Answerer answerer) {
		this.answerers.put(topic, answerer);
	}

	/** Answers all other questions as another node in this process does. */
	public void answerAs(MessageExchange other) {
		this.furtherAnswerers = other.answerers;
	}

	@Override
	public CompletableFuture<byte[]> ask(NodeId peer, String topic, byte[] question, Duration patience) {
		long id = this.lastId.incrementAndGet();
		Asked waiting = new Asked(peer, new CompletableFuture<>());
		this.asked.put(id, waiting);
		waiting.answer()
			.orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS)
			.whenComplete((answer, failure) -> this.asked.remove(id));
		try {
			send(peer, new Question(id, topic, payload(question)));
		}
		catch (RuntimeException ex) {
			// The transport can't send this, or not now.
			waiting.answer().completeExceptionally(ex);
		}
		return waiting.answer();
	}

	/**
	 * Takes out the messages for this server, and leaves those for its replicas.
	 * @param messages messages that arrived together
	 * @return the others, in their order
	 */
	public List<Envelope> takeFrom(List<Envelope> messages) {
		if (!hasAny(messages)) {
			return messages;
		}
		List<Envelope> others = new ArrayList<>(messages.size());
		for (Envelope envelope : messages) {
			if (envelope.message() instanceof Question question && !Relayed.isIn(question)) {
				later(() -> onQuestion(envelope.from(), question));
			}
			else if (envelope.message() instanceof Answer answer) {
				later(() -> onAnswer(envelope.from(), answer));
			}
			else {
				others.add(envelope);
			}
		}
		return others;
	}

	private void later(Runnable task) {
		boolean taken = this.queued.incrementAndGet() <= MOST_QUEUED && this.thread.run(() -> {
			this.queued.decrementAndGet();
			task.run();
		});
		if (!taken) {
			this.queued.decrementAndGet();
		}
	}

	/** A loop, because this runs for every message. */
	private static boolean hasAny(List<Envelope> messages) {
		for (int i = 0; i < messages.size(); i++) {
			if (messages.get(i).message() instanceof NodeMessage) {
				return true;
			}
		}
		return false;
	}

	private void onQuestion(NodeId from, Question question) {
		Answerer own = this.answerers.get(question.topic());
		Answerer answerer = (own != null) ? own : this.furtherAnswerers.get(question.topic());
		if (answerer == null) {
			return;
		}
		try {
			answerer.answer(from, question.data().array())
				.thenAccept((answer) -> send(from, new Answer(question.id(), payload(answer))))
				.exceptionally((failure) -> {
					unanswered(from, question, failure);
					return null;
				});
		}
		// The next question may get an answer.
		catch (RuntimeException ex) {
			unanswered(from, question, ex);
		}
	}

	private void unanswered(NodeId from, Question question, Throwable cause) {
		if (this.repetitions.isDue(from, question.topic())) {
			logger.warn("A question of {} about '{}' could not be answered: {}. This is logged at most once per"
					+ " minute", from, question.topic(), ForeignText.of(cause.toString()));
		}
		logger.debug("A question could not be answered", cause);
	}

	private void onAnswer(NodeId from, Answer answer) {
		Asked waiting = this.asked.get(answer.id());
		if (waiting != null && waiting.peer().equals(from)) {
			waiting.answer().complete(answer.data().array());
		}
	}

	private void send(NodeId peer, NodeMessage message) {
		this.transport.send(this.log, List.of(new Envelope(this.self, peer, this.configurationId.getAsInt(), message)));
	}

	private static Payload payload(byte[] bytes) {
		if (bytes.length > MAX_BYTES) {
			throw new IllegalArgumentException(
					"Nodes exchange at most %s bytes at a time, not %s".formatted(MAX_BYTES, bytes.length));
		}
		return Payload.of(bytes);
	}

	private record Asked(NodeId peer, CompletableFuture<byte[]> answer) {
	}

}
