package io.omnipaxos.kotlin

import io.omnipaxos.core.LogEntry
import io.omnipaxos.node.ReplicatedLog
import io.omnipaxos.node.state.Replicated
import io.omnipaxos.node.state.StateType
import kotlinx.coroutines.flow.filterIsInstance
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import java.nio.file.Path
import kotlin.io.path.listDirectoryEntries
import kotlin.io.path.readText

/** Code that users copy from the manual compiles, and does what it says. */
class DocumentationTests {

	@Test
	fun `the manual quotes compiled code`() {
		val sources = Path.of("src/test/kotlin/io/omnipaxos/kotlin").listDirectoryEntries("*.kt").map { plain(it.readText()) }
		val quoted = Regex("```kotlin\\n(.*?)```", RegexOption.DOT_MATCHES_ALL)
			.findAll(Path.of("../../docs/guides/kotlin.md").readText()).map { plain(it.groupValues[1]) }.toList()

		assertThat(quoted).hasSize(4).allSatisfy { code -> assertThat(sources).anyMatch { code in it } }
	}

	private fun plain(code: String) = code.replace(Regex("\\s+"), " ").trim()

	@Test
	fun `its state and commands can be stored`() {
		assertThat(StateType.of(Inventory::class.java, Restock::class.java, Reserve::class.java)).isNotNull()
	}

	@Suppress("unused", "UNUSED_VARIABLE")
	private suspend fun coroutines(inventory: Replicated<Inventory>, log: ReplicatedLog<String>) {
		val reservation = inventory.submitAndAwait(Reserve(Sku("book"), 2))
		val same = inventory.submitAndAwait("request-1", Reserve(Sku("book"), 2))
		val left = inventory.readAndAwait { it.left(Sku("book")) }

		val appended = log.appendAndAwait("first")
		log.decided(from = appended.index())
			.filterIsInstance<LogEntry.Decided<String>>()
			.collect { println("${it.index()} ${it.value()}") }
	}
}
