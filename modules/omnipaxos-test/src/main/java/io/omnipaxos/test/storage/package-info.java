/**
 * Tests to extend for implementations of {@link io.omnipaxos.core.storage.Storage}.
 */
@NullMarked
package io.omnipaxos.test.storage;

import org.jspecify.annotations.NullMarked;
