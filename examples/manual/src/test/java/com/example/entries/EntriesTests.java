package com.example.entries;

import io.omnipaxos.node.EntryCodec;
import io.omnipaxos.node.EntryType;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class EntriesTests {

	private final EntryCodec<Previous> previous = EntryType.of(Previous.class).codec();

	private final byte[] stored = this.previous.encode(new Previous("a", 1));

	@Test
	void aNewFieldHasItsDefaultInOldEntriesAndOldNodesIgnoreIt() {
		EntryCodec<KeyValue> codec = EntryType.of(KeyValue.class).codec();
		assertThat(codec.decode(this.stored)).isEqualTo(new KeyValue("a", 1));
		assertThat(this.previous.decode(codec.encode(new KeyValue("a", 0, true))).key()).isEqualTo("a");
	}

	@Test
	void oldEntriesAreOfTheDefaultKindWhichOldNodesStillRead() {
		EntryCodec<Change> codec = EntryType.of(Change.class).codec();
		assertThat(codec.losses()).isEmpty();
		assertThat(codec.decode(this.stored)).isEqualTo(new Change.Put("a", 1));
		assertThat(codec.decode(codec.encode(new Change.Delete("a")))).isEqualTo(new Change.Delete("a"));
		assertThat(this.previous.decode(codec.encode(new Change.Put("a", 1))).value()).isEqualTo(1);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.previous.decode(codec.encode(new Change.Delete("a"))));
	}

	record Previous(String key, long value) {
	}

}
