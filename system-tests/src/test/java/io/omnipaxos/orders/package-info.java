/** Runs classes that several threads share in many orders of those threads. */
@NullMarked
package io.omnipaxos.orders;

import org.jspecify.annotations.NullMarked;
