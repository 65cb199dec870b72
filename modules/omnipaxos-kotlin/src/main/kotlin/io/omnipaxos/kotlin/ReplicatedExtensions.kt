package io.omnipaxos.kotlin

import io.omnipaxos.node.state.Command
import io.omnipaxos.node.state.Replicated
import kotlinx.coroutines.future.await
import java.time.Instant

/**
 * Submits a command and returns its result, as [Replicated.submit] does. Throws the
 * exception of the command. If the coroutine is cancelled, the command may still be
 * applied later.
 */
suspend fun <S : Any, R> Replicated<S>.submitAndAwait(command: Command<in S, R>): R = submit(command).await()

/** Submits a command that is applied once, however often it is submitted under [requestId]. */
suspend fun <S : Any, R> Replicated<S>.submitAndAwait(requestId: String, command: Command<in S, R>): R =
	submit(requestId, command).await()

/**
 * Schedules a command, as [Replicated.submitLater] does. With a [name], it replaces the
 * previous one.
 */
suspend fun <S : Any> Replicated<S>.submitLaterAndAwait(time: Instant, command: Command<in S, *>, name: String? = null) {
	submitLater(name, time, command).await()
}

/** Cancels the scheduled command with a name, if it was not applied yet. */
suspend fun Replicated<*>.cancelLaterAndAwait(name: String) {
	cancelLater(name).await()
}

/**
 * Runs a query that sees every command that was answered on any node before this call. It
 * must return a value, and never a part of the state. It can't suspend, because it runs
 * between two commands.
 */
suspend fun <S : Any, R> Replicated<S>.readAndAwait(query: (S) -> R): R = read<R> { query(it) }.await()
