/** Rules that the simulators of replicas and of whole nodes share. */
@NullMarked
package io.omnipaxos.test.internal.rules;

import org.jspecify.annotations.NullMarked;
