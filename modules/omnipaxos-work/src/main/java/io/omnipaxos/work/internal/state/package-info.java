/**
 * The replicated state and its commands: begin with {@code WorkTable}. All of it is
 * deterministic, and the names of its fields and commands are stored.
 */
@NullMarked
package io.omnipaxos.work.internal.state;

import org.jspecify.annotations.NullMarked;
