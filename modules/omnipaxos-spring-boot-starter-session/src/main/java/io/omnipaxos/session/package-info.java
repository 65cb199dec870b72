/**
 * HTTP sessions that all instances share, as a repository of Spring Session. Read
 * {@link io.omnipaxos.session.SessionTable} first, then
 * {@link io.omnipaxos.session.ClusterSessionRepository}. Session IDs must not appear in
 * messages, nor in the names of scheduled commands.
 */
@NullMarked
package io.omnipaxos.session;

import org.jspecify.annotations.NullMarked;
