/** File operations that survive power cuts and interrupts. */
@NullMarked
package io.omnipaxos.storage.internal.disk;

import org.jspecify.annotations.NullMarked;
