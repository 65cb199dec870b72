/** Sets the files of a damaged storage aside. */
@NullMarked
package io.omnipaxos.storage.internal.repair;

import org.jspecify.annotations.NullMarked;
