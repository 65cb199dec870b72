/**
 * The storage interface of the protocol, and an implementation in memory.
 */
@NullMarked
package io.omnipaxos.core.storage;

import org.jspecify.annotations.NullMarked;
