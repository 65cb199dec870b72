package io.omnipaxos.autoconfigure.event;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties for projections.
 *
 * @param acceptEmptyStart Whether a new cluster in memory takes writes, and lets its
 * projections start over, although an earlier cluster has left positions in the database.
 * Meant for development. By default, only in tests.
 * @since 0.1.0
 */
@ConfigurationProperties("omnipaxos.projections")
public record OmniPaxosProjectionProperties(@Nullable Boolean acceptEmptyStart) {

}
