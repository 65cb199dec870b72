/** Tests of this package. */
@NullMarked
package io.omnipaxos.spring;

import org.jspecify.annotations.NullMarked;
