/** Copies the logs of a node while it runs, and recognises restored ones. */
@NullMarked
package io.omnipaxos.node.internal.backup;

import org.jspecify.annotations.NullMarked;
