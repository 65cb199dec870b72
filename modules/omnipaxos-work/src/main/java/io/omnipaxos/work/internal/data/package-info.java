/**
 * The stored parts of the state that don't refer to it, such as steps and incidents.
 */
@NullMarked
package io.omnipaxos.work.internal.data;

import org.jspecify.annotations.NullMarked;
