package io.omnipaxos.kotlin

import io.omnipaxos.node.state.Applied
import io.omnipaxos.node.state.Command

class Inventory {
	private val stock = mutableMapOf<Sku, Int>()

	fun reserve(sku: Sku, quantity: Int): Reservation {
		val left = stock[sku] ?: 0
		if (left < quantity) return Reservation.SoldOut
		stock[sku] = left - quantity
		return Reservation.Done(left - quantity)
	}

	fun restock(sku: Sku, quantity: Int): Int = stock.merge(sku, quantity, Int::plus)!!

	fun left(sku: Sku): Int = stock[sku] ?: 0
}

@JvmInline
value class Sku(val value: String)

sealed interface Reservation {
	data class Done(val left: Int) : Reservation
	data object SoldOut : Reservation
}

data class Reserve(val sku: Sku, val quantity: Int = 1) : Command<Inventory, Reservation> {
	override fun applyTo(inventory: Inventory, at: Applied) = inventory.reserve(sku, quantity)
}

data class Restock(val sku: Sku, val quantity: Int) : Command<Inventory, Int> {
	override fun applyTo(inventory: Inventory, at: Applied) = inventory.restock(sku, quantity)
}
