/**
 * Reads configuration files of the Rust library.
 * <p>
 * Read {@code TomlConfig} first. Invalid settings lead to an exception with the file, the
 * key and a solution.
 */
@NullMarked
package io.omnipaxos.node.internal.settings;

import org.jspecify.annotations.NullMarked;
