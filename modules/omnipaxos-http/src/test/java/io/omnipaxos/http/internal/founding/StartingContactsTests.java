package io.omnipaxos.http.internal.founding;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The last voter waits for an instance that is starting, and for no other address. */
class StartingContactsTests {

	private final Contacts contacts = new Contacts(false);

	StartingContactsTests() {
		this.contacts.discovered(List.of("a", "b"), 0);
	}

	@Test
	void anAddressOfTheFirstLookupMayHaveNoInstance() {
		assertThat(this.contacts.isOneStarting(0)).isFalse();
	}

	@Test
	void aNewAddressIsStartingUntilItAnswers() {
		this.contacts.discovered(List.of("a", "b", "c"), 1);
		assertThat(this.contacts.isOneStarting(2)).isTrue();

		this.contacts.answered("c", 7, 3);

		assertThat(this.contacts.isOneStarting(4)).isFalse();
	}

	@Test
	void anAddressThatNeverAnswersIsGivenUp() {
		this.contacts.discovered(List.of("a", "b", "c"), 1);
		assertThat(this.contacts.isOneStarting(1 + Contacts.LONGEST_START)).isFalse();

		this.contacts.discovered(List.of("a", "b"), 2);

		assertThat(this.contacts.isOneStarting(3)).isFalse();
	}

}
