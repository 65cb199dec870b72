/**
 * Messages between nodes: an immutable record for each, all of which implement the sealed
 * interface {@link io.omnipaxos.core.message.Message}.
 */
@NullMarked
package io.omnipaxos.core.message;

import org.jspecify.annotations.NullMarked;
