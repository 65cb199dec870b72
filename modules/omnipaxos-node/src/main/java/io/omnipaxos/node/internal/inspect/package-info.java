/**
 * What the console is told about locks and effects. It is not part of the API.
 */
@NullMarked
package io.omnipaxos.node.internal.inspect;

import org.jspecify.annotations.NullMarked;
