/** Tests of durable methods of beans. */
@NullMarked
package io.omnipaxos.spring.work;

import org.jspecify.annotations.NullMarked;
