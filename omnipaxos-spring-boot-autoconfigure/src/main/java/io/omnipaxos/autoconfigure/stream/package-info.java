/**
 * Streams the changes of a log to HTTP clients, as server-sent events.
 * <p>
 * A controller returns a {@link io.omnipaxos.autoconfigure.stream.ChangeStream}. A
 * {@code Client} only knows its {@code Place}, and asks {@code Feeds} for the
 * {@code Chunk} that follows. That is in the {@code ChunkCache}, or a {@code Feed}
 * watches the log from there. Feeds that meet become one, so clients with the same
 * {@code View} soon share a watch, wherever they have begun.
 * <p>
 * All of this runs on the one thread of the {@code StreamHub}, which never waits for a
 * client. Only a {@code FeedWatcher} runs on the threads of watches, and with it the
 * functions and the mapper of the application.
 */
@NullMarked
package io.omnipaxos.autoconfigure.stream;

import org.jspecify.annotations.NullMarked;
