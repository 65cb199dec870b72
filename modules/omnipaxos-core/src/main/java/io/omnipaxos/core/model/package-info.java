/**
 * The values of the protocol, such as nodes, ballots, entries and configurations. All are
 * immutable and check their arguments. They do not depend on roles or messages.
 */
@NullMarked
package io.omnipaxos.core.model;

import org.jspecify.annotations.NullMarked;
