/**
 * A command line tool for stored logs. A {@code Move} copies a node with its promises to
 * another storage. Everything else copies only the logs, from a source to a
 * {@link io.omnipaxos.support.internal.copy.LogSink}: backups, restores, and moves to and
 * from a shared database.
 */
@NullMarked
package io.omnipaxos.storage.tool;

import org.jspecify.annotations.NullMarked;
