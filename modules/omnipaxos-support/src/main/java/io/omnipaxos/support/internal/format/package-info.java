/** The format levels, which the storages and the node both need. */
@NullMarked
package io.omnipaxos.support.internal.format;

import org.jspecify.annotations.NullMarked;
