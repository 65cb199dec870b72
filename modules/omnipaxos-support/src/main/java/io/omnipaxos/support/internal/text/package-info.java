/**
 * Makes text safe for the application's log: without forged lines, and without passwords.
 */
@NullMarked
package io.omnipaxos.support.internal.text;

import org.jspecify.annotations.NullMarked;
