/**
 * What only serves format level 7. The other packages may call it. Once no cluster can
 * have that level, only the effects of its commands have to stay, for stored logs.
 */
@NullMarked
package io.omnipaxos.work.internal.previous;

import org.jspecify.annotations.NullMarked;
