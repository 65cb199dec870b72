/** Tests of this package. */
@NullMarked
package io.omnipaxos.spring.shedlock;

import org.jspecify.annotations.NullMarked;
