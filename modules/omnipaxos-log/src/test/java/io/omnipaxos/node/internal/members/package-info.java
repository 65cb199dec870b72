@NullMarked
package io.omnipaxos.node.internal.members;

import org.jspecify.annotations.NullMarked;
