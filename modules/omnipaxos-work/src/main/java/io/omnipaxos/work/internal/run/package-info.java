/**
 * One run of a method, with its steps and branches: begin with {@code Run}.
 */
@NullMarked
package io.omnipaxos.work.internal.run;

import org.jspecify.annotations.NullMarked;
