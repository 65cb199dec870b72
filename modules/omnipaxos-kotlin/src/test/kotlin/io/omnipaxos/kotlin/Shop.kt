package io.omnipaxos.kotlin

import io.omnipaxos.node.state.Applied
import io.omnipaxos.node.state.Command
import java.math.BigDecimal

/** What Kotlin programs are made of, as entries, in commands and in a state. */
data class Order(
	val sku: Sku,
	val quantity: Int = 1,
	val payment: Payment = Payment.Cash,
	val size: Pair<Int, String>? = null,
	val tags: List<String> = emptyList(),
) {
	val label by lazy { "$quantity x ${sku.value}" }
}

sealed interface Payment {
	data object Cash : Payment

	data class Card(val number: String, val limit: BigDecimal = BigDecimal.TEN) : Payment
}

sealed class Door(val sign: String, val rules: List<String> = listOf("knock", "wait")) {
	object Open : Door("open")

	object Closed : Door("closed")
}

class Customer(val name: String, val orders: MutableList<Placed> = mutableListOf())

class Placed(val by: Customer, val order: Order)

class Shop {
	var door: Door = Door.Closed

	val orders = mutableMapOf<Sku, Order>()

	val skus = mutableListOf<Sku>()

	var sizes: List<Pair<Int, String>> = emptyList()

	var names: Map<String, Triple<Int, Long, String?>> = emptyMap()

	var open: Set<Payment> = emptySet()

	var built: List<String> = listOf()

	val queue = ArrayDeque<Order>()

	val customers = mutableListOf<Customer>()

	val title by lazy { "shop" }
}

data class Place(val customer: String, val order: Order) : Command<Shop, Payment> {
	override fun applyTo(shop: Shop, at: Applied): Payment {
		val customer = shop.customers.find { it.name == customer } ?: Customer(customer).also { shop.customers += it }
		customer.orders += Placed(customer, order)
		shop.orders[order.sku] = order
		shop.skus += order.sku
		shop.queue.addLast(order)
		shop.built = buildList { addAll(shop.built); add(order.label) }
		order.size?.let { shop.sizes = shop.sizes + it }
		shop.names = shop.names + (order.sku.value to Triple(order.quantity, at.index(), null))
		return order.payment
	}
}

data object Toggle : Command<Shop, String> {
	override fun applyTo(shop: Shop, at: Applied): String {
		shop.door = when (shop.door) {
			Door.Open -> Door.Closed
			Door.Closed -> Door.Open
		}
		return shop.door.sign
	}
}

data object Clear : Command<Shop, Int> {
	override fun applyTo(shop: Shop, at: Applied): Int {
		shop.sizes = emptyList()
		shop.names = emptyMap()
		shop.open = emptySet()
		return shop.orders.size
	}
}
