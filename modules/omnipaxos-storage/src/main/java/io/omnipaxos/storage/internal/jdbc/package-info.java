/**
 * A log in a relational database.
 */
@NullMarked
package io.omnipaxos.storage.internal.jdbc;

import org.jspecify.annotations.NullMarked;
