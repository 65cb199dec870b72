package io.omnipaxos.spring.internal.jdbc;

/**
 * A table of the library. The scripts {@code schema-shared-*.sql} have it, too.
 *
 * @param name its name
 * @param columns its columns and keys, with the types of standard SQL
 */
public record Table(String name, String columns) {
}
