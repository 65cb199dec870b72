/**
 * The instances on one machine, which share a directory. Begin with
 * {@link io.omnipaxos.autoconfigure.internal.directory.SharedDirectory}, which says how.
 * {@code WriterFailover} replaces a writer whose process has ended.
 */
@NullMarked
package io.omnipaxos.autoconfigure.internal.directory;

import org.jspecify.annotations.NullMarked;
