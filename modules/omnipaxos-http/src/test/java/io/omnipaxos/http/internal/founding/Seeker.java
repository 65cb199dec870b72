package io.omnipaxos.http.internal.founding;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A gathering with its contacts, whose discovery only ever names more addresses. */
class Seeker extends Gathering {

	static final int VOTERS = 3;

	private final Contacts contacts;

	private final Set<String> named = new HashSet<>();

	Seeker(long pid, int founders) {
		this(new Ticket(pid, 1, VOTERS), founders, Storage.MEMORY);
	}

	Seeker(Ticket ticket, int founders, Storage storage) {
		this(ticket, founders, storage, new Contacts(false));
	}

	Seeker(Ticket ticket, int founders, Storage storage, Contacts contacts) {
		super(ticket, founders, storage, contacts);
		this.contacts = contacts;
	}

	Contacts contacts() {
		return this.contacts;
	}

	void discovered(List<String> addresses, long now) {
		this.named.addAll(addresses);
		this.contacts.discovered(this.named, now);
	}

	/** Takes the answer from an address that discovery names. */
	void receive(Greeting answer, long now) {
		String address = "at " + answer.ticket().pid();
		discovered(List.of(address), now);
		answered(address, answer, now);
	}

	/** Answers its own greeting. */
	Seeker located() {
		receive(greeting(null), 0);
		return this;
	}

}
