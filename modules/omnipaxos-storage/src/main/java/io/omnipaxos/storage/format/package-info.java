/**
 * Binary formats that all storages share. The classes are only public so that the
 * storages can use them. Applications need none of them.
 */
@NullMarked
package io.omnipaxos.storage.format;

import org.jspecify.annotations.NullMarked;
