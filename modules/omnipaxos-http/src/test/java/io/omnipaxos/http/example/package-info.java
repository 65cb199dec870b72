/**
 * Programs that the README shows.
 */
@NullMarked
package io.omnipaxos.http.example;

import org.jspecify.annotations.NullMarked;
