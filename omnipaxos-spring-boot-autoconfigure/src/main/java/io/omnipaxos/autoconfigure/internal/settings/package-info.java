/**
 * Finds settings that do not do what their author expects: unknown properties, those that
 * the cluster mode ignores, and those that come too late for a build ahead of time.
 */
@NullMarked
package io.omnipaxos.autoconfigure.internal.settings;

import org.jspecify.annotations.NullMarked;
