package io.omnipaxos.kotlin

import io.omnipaxos.node.JacksonEntryCodec
import io.omnipaxos.objects.internal.shape.PlainObjects
import io.omnipaxos.node.state.CommandCheck
import io.omnipaxos.node.state.StateType
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import tools.jackson.core.ObjectReadContext
import tools.jackson.core.json.JsonFactory

class KotlinTypesTests {

	private val card = Payment.Card("1234")

	@Test
	fun `entries come back as they were`() {
		val codec = JacksonEntryCodec.of(Order::class.java)

		assertThat(codec.losses()).isEmpty()
		for (order in listOf(Order(Sku("a")), Order(Sku("b"), 2, card, 3 to "cm", listOf("x", "y")))) {
			order.label
			val back = codec.decode(codec.encode(order))
			assertThat(back).isEqualTo(order)
			assertThat(back.payment === order.payment).isEqualTo(order.payment === Payment.Cash)
		}
	}

	@Test
	fun `a property that is new has its default in older entries`() {
		val codec = JacksonEntryCodec.of(Order::class.java)

		assertThat(codec.decode("""{"sku":"a"}""".toByteArray())).isEqualTo(Order(Sku("a")))
	}

	@Test
	fun `commands do the same from every snapshot`() {
		val type = StateType.of(Shop::class.java, Place::class.java, Toggle::class.java, Clear::class.java)

		val shop = CommandCheck.apply(
			type, Toggle, Place("ada", Order(Sku("a"))), Toggle,
			Place("ada", Order(Sku("b"), 2, card, 3 to "cm", listOf("x"))), Clear, Toggle,
		)

		assertThat(shop.title).isEqualTo("shop")
		assertThat(shop.door).isSameAs(Door.Open)
		assertThat(shop.customers.single().orders.first().by).isSameAs(shop.customers.single())
	}

	@Test
	fun `a property that is new has its default in older states`() {
		val line = """{"lines":[{"sku":"a","quantity":2}]}"""
		val cart = JsonFactory().createParser(ObjectReadContext.empty(), line).use {
			it.nextToken()
			PlainObjects.of(Cart::class.java).read(it, mutableSetOf())
		}

		assertThat(cart.lines).containsExactly(Line("a", 2, "", null, 7))
	}

	class Cart {
		val lines = mutableListOf<Line>()
	}

	data class Line(val sku: String, val quantity: Int, val note: String = "", val by: String?, val days: Int = 7)
}
