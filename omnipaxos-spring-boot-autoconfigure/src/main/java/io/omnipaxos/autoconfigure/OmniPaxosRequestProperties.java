package io.omnipaxos.autoconfigure;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for requests that this node can't serve.
 *
 * @param refuseWithoutQuorum Whether appends, commands and linearizable reads fail at
 * once while this node has neither a leader nor a connection to a majority. By default,
 * they wait.
 * @param problemDetails Whether web requests that fail with an exception of OmniPaxos get
 * a problem detail, unless the application handles it.
 */
@ConfigurationProperties("omnipaxos.requests")
record OmniPaxosRequestProperties(@DefaultValue("false") boolean refuseWithoutQuorum,
		@DefaultValue("true") boolean problemDetails) {
}
