/**
 * Binary formats that all storages share. The classes are only public so that the
 * storages can use them. They are not part of the API, and may change.
 */
@NullMarked
package io.omnipaxos.storage.format;

import org.jspecify.annotations.NullMarked;
