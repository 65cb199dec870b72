/**
 * What the tests of the manual's examples share. The simulator of the protocol and the
 * contract of storages are in the packages below {@code internal}.
 */
@NullMarked
package io.omnipaxos.test;

import org.jspecify.annotations.NullMarked;
