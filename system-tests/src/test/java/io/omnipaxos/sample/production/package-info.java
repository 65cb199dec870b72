/** The store of the README, with a snapshotter and a table. */
@NullMarked
package io.omnipaxos.sample.production;

import org.jspecify.annotations.NullMarked;
