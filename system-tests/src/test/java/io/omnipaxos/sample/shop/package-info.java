/** An application without settings that has a state, a projection and a lock. */
@NullMarked
package io.omnipaxos.sample.shop;

import org.jspecify.annotations.NullMarked;
