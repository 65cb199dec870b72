/** Programs and data of earlier releases, on today's libraries. */
@NullMarked
package io.omnipaxos.released;

import org.jspecify.annotations.NullMarked;
