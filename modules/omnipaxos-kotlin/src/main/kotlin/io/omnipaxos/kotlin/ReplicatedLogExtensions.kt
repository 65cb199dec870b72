package io.omnipaxos.kotlin

import io.omnipaxos.core.LogEntry
import io.omnipaxos.core.LogSealedException
import io.omnipaxos.node.Appended
import io.omnipaxos.node.FollowOptions
import io.omnipaxos.node.ReplicatedLog
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.channels.awaitClose
import kotlinx.coroutines.channels.trySendBlocking
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.callbackFlow
import kotlinx.coroutines.flow.flowOn
import kotlinx.coroutines.future.await

/**
 * Appends an entry and returns its position, once the cluster has decided it, as
 * [ReplicatedLog.append] does. If the coroutine is cancelled, the entry may still be
 * decided later.
 */
suspend fun <T : Any> ReplicatedLog<T>.appendAndAwait(entry: T): Appended = append(entry).await()

/**
 * Returns what is decided from an index on, in the order of the log, and then what is
 * decided later, as [ReplicatedLog.follow] does. Entries that are no longer kept are
 * replaced by a snapshot. Each collector starts at [from]. The flow waits for slow
 * collectors. The flow completes when the log has ended, and fails when the node stops,
 * or at an entry that this node can't read until it is upgraded.
 */
fun <T : Any> ReplicatedLog<T>.decided(from: Long = 0, options: FollowOptions = FollowOptions.DEFAULT): Flow<LogEntry<T>> =
	callbackFlow {
		val subscription = follow(from, { entry -> trySendBlocking(entry) }, options)
		subscription.reached(Long.MAX_VALUE).whenComplete { _, end -> close(end.takeUnless { it is LogSealedException }) }
		awaitClose { subscription.close() }
	}.flowOn(Dispatchers.IO)
