package io.omnipaxos.autoconfigure.stream;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.http.HttpStatus;

/**
 * Writes what one client lacks, whenever its connection is ready. It holds at most one
 * chunk, however far it is behind. For the thread of the hub, except as a listener.
 */
final class Client implements Connection.Listener {

	/** The most bytes in one write, which the server copies if the client is slow. */
	static final int WRITE_BYTES = 32 << 10;

	private static final Logger logger = LoggerFactory.getLogger(Client.class);

	private final StreamHub hub;

	private final Feeds feeds;

	private final View view;

	private final Connection connection;

	private Phase phase = Phase.OPENING;

	/** It is {@code null} until the end of the log is known, if it begins there. */
	private @Nullable Place place;

	private @Nullable Chunk chunk;

	/** How many bytes of that chunk are written. */
	private int offset;

	private boolean requested;

	private boolean greeted;

	/** Whether the client would resume at an earlier place, or at none. */
	private boolean lacksId;

	private boolean heartbeatDue;

	private boolean stalled;

	/** When it has last written, or has begun to end. */
	private long activeAt = System.nanoTime();

	Client(StreamHub hub, Feeds feeds, View view, Connection connection) {
		this.hub = hub;
		this.feeds = feeds;
		this.view = view;
		this.connection = connection;
	}

	ChangeSource source() {
		return this.view.source();
	}

	/**
	 * Sets its first place.
	 * @param known whether the client has named that position itself
	 */
	void begin(String position, boolean known) {
		this.place = new Place(this.view, position);
		this.lacksId = !known;
		this.hub.schedule(this);
	}

	/** The log contains its place. */
	void accept() {
		if (this.phase == Phase.OPENING) {
			this.phase = Phase.STREAMING;
			this.hub.schedule(this);
		}
	}

	void receive(Chunk next) {
		this.chunk = next;
		this.requested = false;
		accept();
		this.hub.schedule(this);
	}

	/** Makes one write at most. */
	void serve(ByteArrayOutputStream buffer) {
		try {
			if (this.phase != Phase.ENDED && isReady()) {
				buffer.reset();
				fill(buffer);
				write(buffer);
			}
		}
		catch (IOException ex) {
			logger.debug("The client of a stream has left", ex);
			abort();
		}
	}

	private boolean isReady() throws IOException {
		this.stalled = !this.connection.isReady();
		return !this.stalled;
	}

	private void fill(ByteArrayOutputStream buffer) {
		request();
		if (this.phase == Phase.OPENING || this.phase == Phase.ENDED) {
			return;
		}
		if (!this.greeted) {
			this.greeted = true;
			comment("watching", buffer);
		}
		while (this.chunk != null && buffer.size() < WRITE_BYTES) {
			copy(this.chunk, buffer);
		}
		if (this.heartbeatDue && buffer.size() == 0) {
			comment("", buffer);
		}
	}

	private void request() {
		if (this.place != null && this.chunk == null && !this.requested && this.phase != Phase.ENDING) {
			this.requested = true;
			this.feeds.request(this.place, this);
		}
	}

	private void comment(String text, ByteArrayOutputStream buffer) {
		buffer
			.writeBytes(EventFormat.comment(text, (this.lacksId && this.place != null) ? this.place.position() : null));
		this.lacksId = false;
	}

	private void copy(Chunk current, ByteArrayOutputStream buffer) {
		int length = Math.min(current.bytes.length - this.offset, WRITE_BYTES - buffer.size());
		buffer.write(current.bytes, this.offset, length);
		this.offset += length;
		if (this.offset == current.bytes.length) {
			this.place = current.next;
			this.lacksId = current.bytes.length == 0;
			letGo();
			request();
		}
	}

	private void write(ByteArrayOutputStream buffer) throws IOException {
		if (buffer.size() > 0) {
			this.connection.write(buffer.toByteArray());
			this.activeAt = System.nanoTime();
			this.heartbeatDue = false;
		}
		if (this.phase == Phase.ENDED || !isReady()) {
			return;
		}
		if (this.phase == Phase.ENDING && this.greeted) {
			leave();
			this.connection.close();
		}
		else if (this.chunk != null) {
			this.hub.schedule(this);
		}
	}

	/**
	 * Sends a heartbeat, or gives up on a client that does not read.
	 * @param patience how long a write may take
	 */
	void tick(long now, Duration heartbeat, Duration patience) {
		Duration silence = Duration.ofNanos(now - this.activeAt);
		if (this.stalled && silence.compareTo((this.phase == Phase.ENDING) ? StreamHub.TICK : patience) >= 0) {
			logger.debug("The client of a stream is disconnected, because it has not read for {}", silence);
			abort();
		}
		else if (silence.compareTo(heartbeat) >= 0) {
			this.heartbeatDue = true;
			this.hub.schedule(this);
		}
	}

	boolean showsProgress() {
		return this.connection.showsProgress();
	}

	boolean holdsRoom() {
		return this.chunk != null && this.chunk.room() > 0;
	}

	/**
	 * Ends the stream in order. That includes a stream that has not begun, because a
	 * browser only connects again after the status 200. Within an event, no end is in
	 * order.
	 */
	void end() {
		if (this.offset > 0) {
			abort();
		}
		else if (this.phase == Phase.OPENING || this.phase == Phase.STREAMING) {
			this.phase = Phase.ENDING;
			letGo();
			this.hub.schedule(this);
		}
	}

	void refuse(HttpStatus status, RuntimeException reason) {
		if (this.phase != Phase.OPENING) {
			end();
			return;
		}
		leave();
		this.connection.refuse(status, String.valueOf(reason.getMessage()));
	}

	void abort() {
		if (this.phase != Phase.ENDED) {
			leave();
			this.connection.abort();
		}
	}

	private void leave() {
		this.phase = Phase.ENDED;
		this.hub.remove(this);
		letGo();
	}

	private void letGo() {
		Chunk held = this.chunk;
		this.chunk = null;
		this.offset = 0;
		if (held != null) {
			this.feeds.release(held);
		}
		if (this.requested && this.place != null) {
			this.requested = false;
			this.feeds.cancel(this.place, this);
		}
	}

	@Override
	public void onReady() {
		this.hub.run(this, () -> this.hub.schedule(this));
	}

	@Override
	public void onEnd() {
		this.hub.run(this, this::leave);
	}

	private enum Phase {

		/** Its position is being checked, so its status is not known yet. */
		OPENING,

		STREAMING,

		/** It is closed as soon as its connection is ready. */
		ENDING,

		ENDED

	}

}
