/** Takes backups on a schedule. */
@NullMarked
package io.omnipaxos.autoconfigure.backup;

import org.jspecify.annotations.NullMarked;
