/** Tests of durable methods of beans. */
@NullMarked
package io.omnipaxos.spring.internal.work;

import org.jspecify.annotations.NullMarked;
