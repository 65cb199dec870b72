@NullMarked
package io.omnipaxos.node.internal.log;

import org.jspecify.annotations.NullMarked;
