package io.omnipaxos.kotlin

import io.omnipaxos.core.ServerConfig
import io.omnipaxos.core.model.ClusterConfig
import io.omnipaxos.core.model.NodeId
import io.omnipaxos.core.storage.MemoryStorageFactory
import io.omnipaxos.node.OmniPaxosConfig
import io.omnipaxos.node.OmniPaxosNode
import io.omnipaxos.node.lock.ClusterLocks
import io.omnipaxos.work.Durable
import io.omnipaxos.work.Steps
import io.omnipaxos.work.TestSteps
import io.omnipaxos.work.WorkRunner
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import java.time.Duration
import java.util.concurrent.TimeUnit

/** Methods whose steps are remembered, written in Kotlin. */
class DurableMethodTests {

	@Test
	fun `a durable method is started by its name`() {
		val node = OmniPaxosNode.builder(OmniPaxosConfig(ClusterConfig.of(1, 1), ServerConfig.of(NodeId(1))))
			.tickInterval(Duration.ofMillis(10))
			.storage(MemoryStorageFactory("one", 0))
			.log(ClusterLocks.log())
			.log(WorkRunner.log())
			.build()
		node.use {
			val runner = WorkRunner(node, ClusterLocks.on(node))
			runner.add(Parcels())
			node.start()
			runner.start()
			val work = runner.work()
			work.start("order-17", "parcels.send", Order(Sku("book"), 2)).join()
			work.answer("order-17", "payment", Payment.Card("17")).join()
			assertThat(work.result("order-17", Parcel::class.java).orTimeout(20, TimeUnit.SECONDS).join())
				.isEqualTo(Parcel(Sku("book"), 2, Payment.Card("17")))

			work.start("pens", "parcels.restock", Order(Sku("pen"), 2)).join()
			work.send("pens", "web", 3, "first").join()
			work.awaitProgress("pens", "ordered", Int::class.java) { it == 5 }.orTimeout(20, TimeUnit.SECONDS).join()
			work.send("pens", "shop", 0, "second").join()
			assertThat(work.result("pens", Int::class.java).orTimeout(20, TimeUnit.SECONDS).join()).isEqualTo(5)
		}
	}

	@Test
	fun `its unit test needs no node`() {
		val steps = TestSteps().answer("payment", Payment.Cash)
		assertThat(Parcels().send(Order(Sku("pen")), steps).payment).isSameAs(Payment.Cash)
		assertThat(steps.names()).containsExactly("payment", "weigh", "label")
	}
}

data class Parcel(val sku: Sku, val weight: Int, val payment: Payment)

class Parcels {

	@Durable
	fun send(order: Order, steps: Steps): Parcel {
		val payment = steps.await("payment", Payment::class.java)
		val weight = steps.run("weigh", Int::class.java) { _ -> order.quantity }
		steps.run("label") { _ -> }
		return Parcel(order.sku, weight, payment)
	}

	@Durable(perKey = 1, key = "sku")
	fun restock(order: Order, steps: Steps): Int {
		steps.publish("ordered", order.quantity)
		val more = steps.within("a week", Duration.ofDays(7)) {
			steps.first("news", listOf("shop", "web")) { source -> steps.next(source, Int::class.java) }
		}
		return if (more == 0) order.quantity else steps.restart(order.copy(quantity = order.quantity + more))
	}
}
