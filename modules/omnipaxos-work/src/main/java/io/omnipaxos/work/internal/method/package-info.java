/**
 * The durable methods of a node, with their options and the node's settings.
 */
@NullMarked
package io.omnipaxos.work.internal.method;

import org.jspecify.annotations.NullMarked;
