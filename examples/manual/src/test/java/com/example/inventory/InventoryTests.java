package com.example.inventory;

import io.omnipaxos.node.state.CommandCheck;
import io.omnipaxos.node.state.StateType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
class InventoryTests {

	@Test
	void commandsAreDeterministic() {
		StateType<Inventory> type = StateType.of(Inventory.class, Inventory.Restock.class, Inventory.Reserve.class);

		Inventory inventory = CommandCheck.apply(type, new Inventory.Restock("book", 10),
				new Inventory.Reserve("book", 2), new Inventory.Reserve("book", 9));

		assertThat(inventory.stock("book")).isEqualTo(8);
	}

}
