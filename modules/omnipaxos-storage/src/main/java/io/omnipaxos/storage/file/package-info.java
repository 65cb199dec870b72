/** Logs in files, without other libraries. */
@NullMarked
package io.omnipaxos.storage.file;

import org.jspecify.annotations.NullMarked;
