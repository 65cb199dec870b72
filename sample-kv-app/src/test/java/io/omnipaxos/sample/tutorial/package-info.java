/**
 * The application that docs/log/log.md builds step by step. Contains the quoted code, and
 * runs it.
 */
@NullMarked
package io.omnipaxos.sample.tutorial;

import org.jspecify.annotations.NullMarked;
