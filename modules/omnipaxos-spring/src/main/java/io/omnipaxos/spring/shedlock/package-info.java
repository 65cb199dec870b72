/** ShedLock's locks, stored in the cluster. */
@NullMarked
package io.omnipaxos.spring.shedlock;

import org.jspecify.annotations.NullMarked;
