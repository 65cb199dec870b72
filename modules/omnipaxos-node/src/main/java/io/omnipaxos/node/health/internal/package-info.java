/** How the modules above a node keep it from taking writes: {@code Writes}. */
@NullMarked
package io.omnipaxos.node.health.internal;

import org.jspecify.annotations.NullMarked;
