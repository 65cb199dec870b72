/**
 * Names, stored values and threads, which know nothing of workflows.
 */
@NullMarked
package io.omnipaxos.work.internal.base;

import org.jspecify.annotations.NullMarked;
