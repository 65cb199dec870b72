/**
 * What the states of the starters need beyond the API: {@code FewEvents} and
 * {@code StartIndex}.
 */
@NullMarked
package io.omnipaxos.node.state.internal;

import org.jspecify.annotations.NullMarked;
