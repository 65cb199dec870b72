/**
 * Everything that depends on the internals of H2: its classes, its private members, and
 * the format of its file. {@code docs/inside/h2.md} explains the design.
 */
@NullMarked
package io.omnipaxos.support.internal.h2;

import org.jspecify.annotations.NullMarked;
