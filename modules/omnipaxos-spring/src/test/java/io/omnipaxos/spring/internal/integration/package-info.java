/** Tests of this package. */
@NullMarked
package io.omnipaxos.spring.internal.integration;

import org.jspecify.annotations.NullMarked;
