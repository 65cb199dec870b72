/** Tests of methods with a leader role. */
@NullMarked
package io.omnipaxos.spring.internal.leader;

import org.jspecify.annotations.NullMarked;
