/** Which releases of this library run in a cluster, and which may. */
@NullMarked
package io.omnipaxos.node.internal.release;

import org.jspecify.annotations.NullMarked;
