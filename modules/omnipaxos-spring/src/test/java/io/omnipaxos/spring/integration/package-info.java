/** Tests of this package. */
@NullMarked
package io.omnipaxos.spring.integration;

import org.jspecify.annotations.NullMarked;
