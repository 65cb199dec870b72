/** Tests of this package. */
@NullMarked
package io.omnipaxos.spring.internal.shedlock;

import org.jspecify.annotations.NullMarked;
