@NullMarked
package io.omnipaxos.node.internal.follow;

import org.jspecify.annotations.NullMarked;
