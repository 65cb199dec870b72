package io.omnipaxos.autoconfigure.file;

import java.nio.file.Path;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties for logs in files.
 *
 * @param path Directory of this node's logs. Never share it with another node.
 */
@ConfigurationProperties("omnipaxos.storage.file")
record OmniPaxosFileStorageProperties(@Nullable Path path) {

}
