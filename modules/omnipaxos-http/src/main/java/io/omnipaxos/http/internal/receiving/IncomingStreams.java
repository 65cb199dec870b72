package io.omnipaxos.http.internal.receiving;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.internal.recognising.PeerDirectory;
import io.omnipaxos.http.internal.recognising.PeerRecognition;
import io.omnipaxos.http.internal.recognising.Reception;
import io.omnipaxos.http.internal.recognising.SecretLock;
import io.omnipaxos.http.internal.recognising.StreamAdmission;
import io.omnipaxos.http.internal.recognising.StreamOpening;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.http.internal.sending.PeerLink;
import io.omnipaxos.http.internal.sending.PeerLinks;
import io.omnipaxos.node.Transport.Peers;
import io.omnipaxos.node.TransportHandler;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.wire.FrameCodec;
import io.omnipaxos.support.internal.text.Repetitions;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;

/**
 * The open streams of the peers. Only the newest stream of each peer is read.
 * Thread-safe.
 */
public final class IncomingStreams {

	/** Peers send messages in every election timeout. */
	private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(5);

	/** A lost connection may be detected late. Until then, its stream is counted. */
	private static final int MAX_STREAMS_OF_A_PEER = 8;

	private static final int MAX_REMEMBERED_SERIES = 1_000;

	private final PeerDirectory directory;

	private final StreamAdmission admission;

	private final PeerRecognition recognition;

	private final TransportHandler handler;

	private final PeerLinks links;

	private final Executor readers;

	private final Map<NodeId, IncomingStream> newest = new HashMap<>();

	/** The latest series of each peer, whether open or not. */
	private final Map<NodeId, IncomingSeries> series = new HashMap<>();

	/** The latest series, to ensure that none is started twice if there is no secret. */
	private final Set<StreamOpening> begunSeries = Collections.newSetFromMap(new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<StreamOpening, Boolean> eldest) {
			return size() > MAX_REMEMBERED_SERIES;
		}

	});

	private final Set<IncomingStream> all = new HashSet<>();

	private final Repetitions repetitions = new Repetitions();

	private boolean closed;

	/**
	 * Creates an instance without open streams.
	 * @param directory this node and its peers
	 * @param admission decides who may open a stream
	 * @param recognition checks the peers' storages
	 * @param handler receives the messages
	 * @param links streams in the other direction, by peer
	 * @param readers executor on which streams are read
	 */
	public IncomingStreams(PeerDirectory directory, StreamAdmission admission, PeerRecognition recognition,
			TransportHandler handler, PeerLinks links, Executor readers) {
		this.directory = directory;
		this.admission = admission;
		this.recognition = recognition;
		this.handler = handler;
		this.links = links;
		this.readers = readers;
	}

	FormatLevel formatLevel() {
		return FormatLevel.of(this.handler.logs());
	}

	/** Returns the recent log messages about peers. */
	Repetitions repetitions() {
		return this.repetitions;
	}

	/** Returns the identity of this node's data. */
	public String storageId() {
		return this.directory.self().storageId();
	}

	/**
	 * Returns how a stream would be accepted at present.
	 * @throws StreamRefusedException if it would be refused
	 */
	public Reception receive(StreamOpening opening) throws StreamRefusedException {
		checkOpen();
		if (!this.admission.isOfPeer(opening)) {
			// Called without a lock, because the node may change the peers immediately.
			throw this.admission.newcomer(opening);
		}
		if (this.links.to(opening.from()) == null) {
			this.admission.locate(opening);
		}
		boolean replaced = isToBeRecognised(opening)
				&& this.recognition.isReplaced(opening.from(), opening.storageId(), opening.oldest());
		if (!replaced) {
			check(opening);
		}
		Peers now = this.directory.peers();
		return new Reception(now.configuration().configurationId(), now.learner(), replaced, now.oldest());
	}

	/**
	 * Checks whether a stream would be accepted at present.
	 * @throws StreamRefusedException if it would be refused
	 */
	private synchronized void check(StreamOpening opening) throws StreamRefusedException {
		checkOpen();
		if (!this.admission.isOfPeer(opening)) {
			throw gone(opening.from());
		}
		if (isToBeRecognised(opening)) {
			this.recognition.check(opening.from(), opening.storageId(), opening.oldest());
		}
		IncomingStream current = this.newest.get(opening.from());
		if (current != null) {
			checkNewer(opening, current);
		}
		if (this.all.stream().filter((stream) -> isOf(opening.from(), stream)).count() >= MAX_STREAMS_OF_A_PEER) {
			throw new StreamRefusedException(429, "%s has too many streams open".formatted(opening.from()),
					"Wait until lost connections have timed out.");
		}
	}

	private synchronized void checkOpen() throws StreamRefusedException {
		if (this.closed) {
			throw stopping();
		}
	}

	/**
	 * Returns whether the storage of the sender has to be checked. A learner may have any
	 * storage, and this node can't check nodes that are only in later configurations.
	 */
	private boolean isToBeRecognised(StreamOpening opening) {
		return !opening.isOfLearner() && opening.oldest() <= this.directory.configuration().configurationId();
	}

	/**
	 * A node that has lost its storage must not replace a process that still has it, even
	 * if its clock is ahead.
	 */
	private static void checkNewer(StreamOpening opening, IncomingStream current) throws StreamRefusedException {
		StreamOpening open = current.opening();
		if (opening.isOfLearner() == open.isOfLearner() || opening.storageId().equals(open.storageId())) {
			if (open.number() > opening.number()) {
				current.rivals().turnedAway();
				throw superseded(open.number());
			}
		}
		else if (opening.isOfLearner() && current.silentNanos() < SILENT_NANOS) {
			throw new StreamRefusedException(409,
					"Another process uses the pid of %s, and has the right storage".formatted(open.from()),
					"Stop one of them, or give it another pid.");
		}
	}

	private static boolean isOf(NodeId peer, IncomingStream stream) {
		return stream.opening().from().equals(peer);
	}

	/**
	 * Accepts a stream, and stops accepting data from older ones of the same peer.
	 * @throws StreamRefusedException if it is refused
	 */
	public IncomingStream begin(StreamOpening opening) throws StreamRefusedException {
		check(opening);
		if (isToBeRecognised(opening)) {
			this.recognition.meet(opening.from(), opening.storageId(), opening.oldest());
		}
		this.admission.welcome(opening);
		PeerLink link;
		IncomingStream stream;
		synchronized (this) {
			check(opening);
			link = link(opening);
			stream = new IncomingStream(opening, this.handler, link.traffic(), this.repetitions);
			IncomingStream older = this.newest.put(opening.from(), stream);
			if (older != null) {
				older.refuse(superseded(opening.number()));
				later(older::cut);
			}
			this.all.add(stream);
		}
		link.peerOpened();
		return stream;
	}

	/**
	 * Accepts a stream, and reads it in a separate thread.
	 * @throws StreamRefusedException if it is refused
	 */
	public void take(StreamOpening opening, FrameCodec codec, PeerRequest request) throws StreamRefusedException {
		IncomingStream stream = begin(opening);
		StreamReading reading = new StreamReading(this, stream, codec);
		try {
			reading.begin(request.keepOpen(), this.readers);
		}
		catch (StreamRefusedException | RuntimeException | Error ex) {
			ended(stream, true);
			throw ex;
		}
	}

	/**
	 * Accepts the first request of a series, whose body was not read yet.
	 * @param opened checks the proof in the following requests, or {@code null} if there
	 * is no secret
	 * @throws StreamRefusedException if it is refused
	 */
	IncomingSeries beginSeries(StreamOpening opening, FrameCodec codec, SecretLock.@Nullable Opened opened)
			throws StreamRefusedException {
		synchronized (this) {
			if (!this.begunSeries.add(opening)) {
				throw new StreamRefusedException(409,
						"The first request of series %s was already received".formatted(opening.number()),
						"Send each request once, and start a new series with another number.");
			}
		}
		IncomingStream stream = begin(opening);
		stream.comesThrough(() -> ended(stream, true));
		IncomingSeries begun = new IncomingSeries(stream, codec, opened);
		synchronized (this) {
			this.series.put(opening.from(), begun);
		}
		return begun;
	}

	/**
	 * Returns the series of a later request.
	 * @throws StreamRefusedException if there is no open series
	 */
	synchronized IncomingSeries series(StreamOpening opening) throws StreamRefusedException {
		IncomingSeries open = this.series.get(opening.from());
		if (open == null || !open.stream().opening().equals(opening) || !this.all.contains(open.stream())) {
			throw new StreamRefusedException(409, "There is no open series of short requests with this number",
					"Start a new one.");
		}
		return open;
	}

	/**
	 * Reads a trial in a separate thread. It counts as an open stream of its peer, but
	 * replaces none.
	 * @throws StreamRefusedException if it is refused
	 */
	void tryOut(StreamOpening opening, PeerRequest request) throws IOException, StreamRefusedException {
		IncomingStream trial = new IncomingStream(opening, this.handler, link(opening).traffic(), this.repetitions);
		synchronized (this) {
			check(opening);
			this.all.add(trial);
		}
		try {
			StreamExchange exchange = request.keepOpen();
			trial.comesThrough(exchange::cut);
			this.readers.execute(() -> {
				StreamTrial.run(exchange, () -> heard(opening.from()));
				ended(trial, true);
			});
		}
		catch (StreamRefusedException ex) {
			ended(trial, true);
			// The sender only reads the answer after it has ended the request.
			request.body().transferTo(OutputStream.nullOutputStream());
			throw ex;
		}
		catch (RuntimeException | Error ex) {
			ended(trial, true);
			throw ex;
		}
	}

	/**
	 * Returns the number of a peer's newest stream, or zero if no data have arrived in
	 * it.
	 */
	private synchronized long heard(NodeId peer) {
		IncomingStream stream = this.newest.get(peer);
		return (stream != null && stream.isHeard()) ? stream.opening().number() : 0;
	}

	/**
	 * Handles the end of a stream.
	 * @param lost whether the connection was lost. Otherwise, the peer or this node has
	 * ended the stream. In the second case, this node also ends the stream in the other
	 * direction to notify the peer, because the peer's client only reads the answer after
	 * its own stream has ended
	 */
	void ended(IncomingStream stream, boolean lost) {
		boolean wasNewest;
		synchronized (this) {
			this.all.remove(stream);
			wasNewest = this.newest.remove(stream.opening().from(), stream);
			notifyAll();
		}
		PeerLink link = this.links.to(stream.opening().from());
		if (wasNewest && !lost && link != null) {
			link.renew();
		}
	}

	private PeerLink link(StreamOpening opening) throws StreamRefusedException {
		PeerLink link = this.links.to(opening.from());
		if (link == null && this.directory.peers().contain(opening.from())) {
			throw new StreamRefusedException(503,
					"This node does not know the address of %s yet".formatted(opening.from()),
					"Try again. If this lasts, check the discovery, or add that node with its address.");
		}
		if (link == null) {
			throw gone(opening.from());
		}
		return link;
	}

	/** Stops accepting data from nodes that are no longer peers. */
	public synchronized void dismissOthers() {
		for (IncomingStream stream : List.copyOf(this.all)) {
			NodeId sender = stream.opening().from();
			if (!this.directory.peers().contain(sender)) {
				stream.refuse(gone(sender));
				later(stream::cut);
			}
		}
	}

	private static StreamRefusedException gone(NodeId node) {
		return new StreamRefusedException(403, "%s is not a peer of this node".formatted(node),
				"Stop it, or add it to the cluster again.");
	}

	/** Stops accepting new streams, and cuts those that no peer is going to end. */
	public synchronized void close() {
		this.closed = true;
		cutSilent(SILENT_NANOS);
	}

	/**
	 * Waits until all streams have ended.
	 * @param deadlineNanos time at which to stop waiting
	 */
	public synchronized void awaitEnd(long deadlineNanos) throws InterruptedException {
		long left = deadlineNanos - System.nanoTime();
		while (!this.all.isEmpty() && left > 0) {
			TimeUnit.NANOSECONDS.timedWait(this, left);
			left = deadlineNanos - System.nanoTime();
		}
	}

	/** Stops accepting data from all streams. */
	public synchronized void refuseAll() {
		this.all.forEach((stream) -> stream.refuse(stopping()));
	}

	/**
	 * Closes the connections of streams that their peers do not end in time.
	 */
	public void cutAllLater() {
		later(() -> cutSilent(0));
	}

	private static void later(Runnable cutting) {
		DaemonThread.after(StreamExchange.REFUSAL_SECONDS, TimeUnit.SECONDS).execute(cutting);
	}

	/** Closes the connections of streams without data for the given time. */
	public synchronized void cutSilent(long nanos) {
		List.copyOf(this.all).stream().filter((stream) -> stream.silentNanos() >= nanos).forEach(IncomingStream::cut);
	}

	public static StreamRefusedException stopping() {
		return new StreamRefusedException(503, "This node does not run",
				"Try again later: it is starting or stopping.");
	}

	private static StreamRefusedException superseded(long number) {
		return new StreamRefusedException(409, "There is a newer stream, number %s".formatted(number),
				"Run a single process for each node, and give later streams higher numbers.");
	}

}
