/**
 * Buckets of Bucket4j that all instances share. Bucket4j never runs inside a command,
 * because its next release could change what old commands do:
 * {@link io.omnipaxos.bucket4j.Turns} computes at the caller's instance, and
 * {@link io.omnipaxos.bucket4j.BucketTable} only swaps bytes.
 */
@NullMarked
package io.omnipaxos.bucket4j;

import org.jspecify.annotations.NullMarked;
