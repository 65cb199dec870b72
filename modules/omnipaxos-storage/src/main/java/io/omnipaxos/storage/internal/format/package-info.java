/** Binary formats that all storages share. */
@NullMarked
package io.omnipaxos.storage.internal.format;

import org.jspecify.annotations.NullMarked;
