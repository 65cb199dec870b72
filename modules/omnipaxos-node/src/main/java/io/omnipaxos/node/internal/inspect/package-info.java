/**
 * What the endpoint and the console are told about locks, effects and trims. It is not
 * part of the API.
 */
@NullMarked
package io.omnipaxos.node.internal.inspect;

import org.jspecify.annotations.NullMarked;
