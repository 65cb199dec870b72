/** An application in trouble, for the tests of the console. */
@NullMarked
package io.omnipaxos.sample.store;

import org.jspecify.annotations.NullMarked;
