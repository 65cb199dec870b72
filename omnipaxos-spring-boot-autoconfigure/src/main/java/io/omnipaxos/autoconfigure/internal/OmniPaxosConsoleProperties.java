package io.omnipaxos.autoconfigure.internal;

import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties for the console.
 *
 * @param enabled Whether to serve the console, a web page that shows the whole cluster.
 * @param showEntries Whether the console also shows the entries of the logs, the
 * arguments and results of workflows, and the names of locks, which are your users' data.
 */
@ConfigurationProperties("omnipaxos.console")
public record OmniPaxosConsoleProperties(boolean enabled, boolean showEntries) {
}
