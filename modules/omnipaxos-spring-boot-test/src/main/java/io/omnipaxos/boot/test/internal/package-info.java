/** What the tests of this library's own starters share. */
@NullMarked
package io.omnipaxos.boot.test.internal;

import org.jspecify.annotations.NullMarked;
