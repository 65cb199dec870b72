/**
 * How instances without a node ID or a cluster in their settings find each other.
 * <p>
 * Read {@code Gathering} first, which decides whether an instance joins a cluster or
 * founds one with others. It depends only on the {@code Greeting}s that it gets, so every
 * rule in it can be tested without a network. {@code docs/inside/founding.md} says when a
 * second cluster is impossible.
 */
@NullMarked
package io.omnipaxos.http.internal.founding;

import org.jspecify.annotations.NullMarked;
