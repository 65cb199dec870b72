/** ShedLock's locks, stored in the cluster. */
@NullMarked
package io.omnipaxos.spring.internal.shedlock;

import org.jspecify.annotations.NullMarked;
