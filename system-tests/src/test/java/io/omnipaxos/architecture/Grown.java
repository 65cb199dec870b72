package io.omnipaxos.architecture;

/**
 * A public record for {@link PublicApiTests}.
 *
 * @param index a released component
 * @param history a new component
 */
public record Grown(long index, String history) {
}
