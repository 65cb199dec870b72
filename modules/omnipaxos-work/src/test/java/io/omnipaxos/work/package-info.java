/** Tests of durable methods. */
@NullMarked
package io.omnipaxos.work;

import org.jspecify.annotations.NullMarked;
