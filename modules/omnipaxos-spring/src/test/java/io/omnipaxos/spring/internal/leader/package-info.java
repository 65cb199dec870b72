/** Tests of durable methods of beans. */
@NullMarked
package io.omnipaxos.spring.internal.leader;

import org.jspecify.annotations.NullMarked;
