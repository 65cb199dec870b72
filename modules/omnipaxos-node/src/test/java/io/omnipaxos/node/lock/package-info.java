@NullMarked
package io.omnipaxos.node.lock;

import org.jspecify.annotations.NullMarked;
