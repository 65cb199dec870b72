@NullMarked
package io.omnipaxos.node.internal.server;

import org.jspecify.annotations.NullMarked;
