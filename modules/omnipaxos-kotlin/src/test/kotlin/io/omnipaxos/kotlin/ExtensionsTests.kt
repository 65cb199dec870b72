package io.omnipaxos.kotlin

import io.omnipaxos.core.LogEntry
import io.omnipaxos.core.ServerConfig
import io.omnipaxos.core.model.ClusterConfig
import io.omnipaxos.core.model.NodeId
import io.omnipaxos.core.storage.MemoryStorageFactory
import io.omnipaxos.node.EntryType
import io.omnipaxos.node.LocalNetwork
import io.omnipaxos.node.OmniPaxosConfig
import io.omnipaxos.node.OmniPaxosNode
import io.omnipaxos.node.ReplicaStoppedException
import io.omnipaxos.node.lock.ClusterLocks
import io.omnipaxos.node.state.Replicated
import io.omnipaxos.node.state.StateType
import kotlinx.coroutines.async
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.filterIsInstance
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.flow.take
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withTimeout
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import java.time.Duration
import java.time.Instant

class ExtensionsTests {

	private val orders = EntryType.of(Order::class.java)

	private val shops = StateType.of(Shop::class.java, Place::class.java, Toggle::class.java)

	private lateinit var node: OmniPaxosNode

	private lateinit var shop: Replicated<Shop>

	private lateinit var locks: ClusterLocks

	@BeforeEach
	fun start() {
		node = OmniPaxosNode.builder(OmniPaxosConfig(ClusterConfig.of(1, 1), ServerConfig.of(NodeId(1))))
			.tickInterval(Duration.ofMillis(10))
			.storage(MemoryStorageFactory("one", 0))
			.transport(LocalNetwork().transport())
			.log(orders)
			.log(shops.log())
			.log(ClusterLocks.log())
			.build()
		locks = ClusterLocks.on(node)
		shop = shops.on(node)
		node.start()
	}

	@AfterEach
	fun stop() = node.close()

	@Test
	fun `a command answers`() = runBlocking<Unit> {
		assertThat(shop.submitAndAwait(Toggle)).isEqualTo("open")
		assertThat(shop.submitAndAwait("request-1", Toggle)).isEqualTo("closed")
		assertThat(shop.submitAndAwait("request-1", Toggle)).isEqualTo("closed")
		assertThat(shop.readAndAwait { it.door }).isSameAs(Door.Closed)
	}

	@Test
	fun `a command comes later, unless it is taken back`() = runBlocking<Unit> {
		shop.submitLaterAndAwait(Instant.now().plusSeconds(3600), Toggle, "evening")
		shop.cancelLaterAndAwait("evening")
		shop.submitLaterAndAwait(Instant.now(), Toggle)

		withTimeout(20_000) { while (shop.readAndAwait { it.door } === Door.Closed) delay(10) }
		assertThat(shop.submitAndAwait(Toggle)).isEqualTo("closed")
	}

	@Test
	fun `a lock is held while its coroutine works`() = runBlocking<Unit> {
		val token = locks.withLock("till") { lock ->
			delay(10)
			assertThat(locks.tryLockAndAwait("till", Duration.ofMinutes(1))).isNull()
			lock.token()
		}

		assertThat(locks.withLock("till") { it.token() }).isGreaterThan(token)
	}

	@Test
	fun `a coroutine that is cancelled holds no lock`() = runBlocking<Unit> {
		val holder = locks.lock("till").await()
		val waiting = launch { locks.withLock("till") { error("It has the lock") } }
		yield()
		waiting.cancelAndJoin()
		holder.release().await()

		assertThat(locks.withLock("till") { it.isHeld }).isTrue()
	}

	@Test
	fun `a flow has what is decided before and after it begins`() = runBlocking<Unit> {
		val log = node.log(orders)
		assertThat(log.appendAndAwait(Order(Sku("a"))).index()).isZero()
		val skus = async { log.decided().filterIsInstance<LogEntry.Decided<Order>>().map { it.value().sku.value }.take(200).toList() }
		for (n in 1..199) {
			log.appendAndAwait(Order(Sku("$n")))
		}

		assertThat(skus.await()).isEqualTo(listOf("a") + (1..199).map { "$it" })
		assertThat(log.subscriptions()).isEmpty()
	}

	@Test
	fun `a flow fails when its node stops`() = runBlocking<Unit> {
		val log = node.log(orders)
		val all = async { runCatching { log.decided().toList() } }
		log.appendAndAwait(Order(Sku("a")))
		node.close()

		assertThrows<ReplicaStoppedException> { all.await().getOrThrow() }
	}
}
