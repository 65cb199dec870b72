/**
 * Backup files, and the directory to which one machine restores them.
 * <p>
 * In a file, all numbers are big-endian, and texts are written as by {@code writeUTF}.
 * <p>
 * A file begins with the line {@code OmniPaxos backup} and the version of its format, an
 * {@code int}. Records follow: a byte for the kind, an {@code int} for the length, a
 * checksum, the content, and another checksum. Each checksum is the CRC-32C of the file
 * so far without its checksums, so a missing or misplaced record is noticed, too.
 * {@link io.omnipaxos.storage.internal.backup.BackupFormat} lists the kinds.
 */
@NullMarked
package io.omnipaxos.storage.internal.backup;

import org.jspecify.annotations.NullMarked;
