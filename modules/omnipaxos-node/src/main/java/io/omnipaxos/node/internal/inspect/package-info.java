/**
 * What the endpoint, the console and projections are told about locks, effects and plain
 * logs. It is not part of the API.
 */
@NullMarked
package io.omnipaxos.node.internal.inspect;

import org.jspecify.annotations.NullMarked;
