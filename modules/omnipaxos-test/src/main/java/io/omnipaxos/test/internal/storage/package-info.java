/**
 * Tests to extend for implementations of {@link io.omnipaxos.core.storage.Storage}.
 */
@NullMarked
package io.omnipaxos.test.internal.storage;

import org.jspecify.annotations.NullMarked;
