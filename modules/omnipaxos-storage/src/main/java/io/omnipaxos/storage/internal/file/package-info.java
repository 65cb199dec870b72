/**
 * Stores a log in files, without other libraries.
 * <p>
 * A directory belongs to one node. The file {@code node} contains the owner, the list of
 * logs, and the identities of the peers' storages. The file {@code lock} is locked while
 * the directory is open, and {@code owner} has a token of the process that opened it last
 * ({@link DirectoryOwner}). Each log has a subdirectory with segments and at most one
 * snapshot. Files that end with {@code .new} are not finished, and are deleted at the
 * next start.
 * <p>
 * <b>Segments</b> are numbered, and form the log together. Nothing is written twice, and
 * written data are never changed. Each write appends one record to the last segment, with
 * the state of the log and its entries, followed by one sync. Replaced entries remain in
 * the file; the later record counts. A segment is filled with zeros in advance, so that a
 * sync need not update the size of the file. When it is full, its last record contains an
 * index. So only the last segment has to be read when a log is opened. A trim deletes the
 * segments that contain no other entries.
 * <p>
 * <b>Long records</b> are written with direct I/O if possible. They fill their last
 * block, so that no block is written both with and without the system's cache.
 * <p>
 * <b>After a crash.</b> A write only starts after the previous one was synced. So only
 * the last record can be incomplete, each of its sectors is either written or zero, and
 * there is nothing after it. Such a record is removed, because it was not confirmed to
 * any node. Everything else that differs from the written data is damage. Only a last
 * write that is missing completely can't be detected.
 * <p>
 * <b>Other properties of disks.</b> After a failed sync, the next one may report success
 * without having written anything. So a log whose write has failed accepts no more writes
 * until it is opened again, which writes the last record again. An incomplete record is
 * not overwritten. Instead, its space is freed, so that it can't reappear after later
 * records. File names are durable after their directory was synced. This is done before
 * anything depends on a new or renamed file, and for all files that are found at the
 * start. Each checksum covers a random number of the file and the position in it, so that
 * neither leftovers of other files nor the content of entries can be mistaken for
 * records.
 * <p>
 * All numbers are big-endian, and checksums are CRC-32C. {@link SegmentFile} defines the
 * header of a segment, {@link RecordFormat} its records, {@link SnapshotFile} a snapshot,
 * and {@link NodeRecord} the file {@code node}.
 */
@NullMarked
package io.omnipaxos.storage.internal.file;

import org.jspecify.annotations.NullMarked;
