package io.omnipaxos.autoconfigure.rocksdb;

import java.nio.file.Path;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties for logs in RocksDB.
 *
 * @param path Directory of this node's logs. Never share it with another node.
 */
@ConfigurationProperties("omnipaxos.storage.rocksdb")
record OmniPaxosRocksDbProperties(@Nullable Path path) {

}
