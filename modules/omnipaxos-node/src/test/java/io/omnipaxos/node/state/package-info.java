/** Tests of replicated state. */
@NullMarked
package io.omnipaxos.node.state;

import org.jspecify.annotations.NullMarked;
