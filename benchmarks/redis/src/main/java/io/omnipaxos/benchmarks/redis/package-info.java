/** One application, with the starters and with Redis. */
@NullMarked
package io.omnipaxos.benchmarks.redis;

import org.jspecify.annotations.NullMarked;
