/** What the repair of a node needs from its disk. */
@NullMarked
package io.omnipaxos.support.internal.repair;

import org.jspecify.annotations.NullMarked;
