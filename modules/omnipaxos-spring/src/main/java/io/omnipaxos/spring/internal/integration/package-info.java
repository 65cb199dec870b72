/**
 * The locks, metadata store and leadership events of Spring Integration, stored in the
 * cluster.
 */
@NullMarked
package io.omnipaxos.spring.internal.integration;

import org.jspecify.annotations.NullMarked;
