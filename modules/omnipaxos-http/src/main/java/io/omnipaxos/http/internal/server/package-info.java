/**
 * Adapters for the requests of peers in different web servers.
 * <p>
 * {@code ServletPeerRequest} and {@code ServletExchange} are for servlet containers, with
 * {@code TomcatSocket} as a shortcut in Tomcat, and {@code JdkPeerRequest} and
 * {@code JdkExchange} for the JDK's own server. No other code depends on the kind of
 * server.
 */
@NullMarked
package io.omnipaxos.http.internal.server;

import org.jspecify.annotations.NullMarked;
