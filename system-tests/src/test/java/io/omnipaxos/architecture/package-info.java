/**
 * Rules for the whole project: dependencies, sizes, and documents that agree with the
 * code.
 */
@NullMarked
package io.omnipaxos.architecture;

import org.jspecify.annotations.NullMarked;
