package io.omnipaxos.kotlin

import io.omnipaxos.node.lock.ClusterLock
import io.omnipaxos.node.lock.ClusterLocks
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.future.await
import java.time.Duration
import java.util.concurrent.CompletableFuture

/**
 * Takes a lock if it is free, as [ClusterLocks.tryLock] does, and returns `null` if it is
 * taken. If the coroutine is cancelled meanwhile, the lock is released.
 */
suspend fun ClusterLocks.tryLockAndAwait(name: String, lease: Duration, atLeast: Duration = Duration.ZERO): ClusterLock? =
	tryLock(name, atLeast, lease).awaitOr { lock -> lock.ifPresent(ClusterLock::close) }.orElse(null)

/**
 * Waits for a lock, does work, and releases the lock, as [ClusterLocks.runLocked] does,
 * but blocks no thread. If the coroutine is cancelled, it stops waiting, or releases the
 * lock.
 */
suspend fun <R> ClusterLocks.withLock(name: String, work: suspend (ClusterLock) -> R): R =
	lock(name).awaitOr(ClusterLock::close).use { work(it) }

/**
 * A coroutine may be cancelled after the lock was granted, but before it has received it.
 */
private suspend fun <T> CompletableFuture<T>.awaitOr(giveBack: (T) -> Unit): T =
	try {
		await()
	} catch (ex: CancellationException) {
		thenAccept(giveBack)
		throw ex
	}
