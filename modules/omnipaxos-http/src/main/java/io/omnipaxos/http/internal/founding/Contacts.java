package io.omnipaxos.http.internal.founding;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The addresses that discovery has named lately, and the instances that answer there. No
 * other address is greeted or believed: addresses are reused, also by other deployments
 * with the same name and secret.
 * <p>
 * Time is given in milliseconds. For one thread.
 */
final class Contacts {

	/** After this, an address that is no longer named is dropped. */
	static final long FORGOTTEN = 15_000;

	/** After this, a registry should have dropped an instance that has ended. */
	static final long ENDED = 90_000;

	/** After this, an instance that was named and has not answered is not starting. */
	static final long LONGEST_START = 300_000;

	private static final long NONE = 0;

	private final boolean namesEnded;

	private final Map<String, Contact> contacts = new TreeMap<>();

	/** The result of the last lookup. */
	private Set<String> named = Set.of();

	/** When addresses were added to that, until an instance answers there. */
	private final Map<String, Long> starting = new HashMap<>();

	private String ownAddress = "";

	/**
	 * Creates contacts without an address.
	 * @param namesEnded whether discovery may keep naming instances that have ended
	 */
	Contacts(boolean namesEnded) {
		this.namesEnded = namesEnded;
	}

	/** Takes the result of a lookup. */
	void discovered(Collection<String> addresses, long now) {
		if (!this.named.isEmpty()) {
			addresses.stream().filter((one) -> !this.named.contains(one)).forEach((one) -> this.starting.put(one, now));
		}
		this.named = Set.copyOf(addresses);
		this.starting.keySet().retainAll(this.named);
		addresses.forEach((address) -> add(address, now));
	}

	/** Takes an address at which this instance may be, although it is not named yet. */
	void add(String address, long now) {
		if (!address.equals(this.ownAddress)) {
			this.contacts.merge(address, new Contact(now, NONE, now),
					(known, added) -> new Contact(now, known.pid(), known.answered()));
		}
	}

	/** Returns the addresses to greet. */
	Set<String> addresses(long now) {
		this.contacts.values().removeIf((one) -> now - one.named() >= FORGOTTEN);
		return Set.copyOf(this.contacts.keySet());
	}

	/** Returns the addresses at which no instance has answered for a time. */
	Set<String> silent(long duration, long now) {
		return this.contacts.entrySet()
			.stream()
			.filter((one) -> one.getValue().pid() == NONE || now - one.getValue().answered() > duration)
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet());
	}

	/**
	 * Records that another instance has answered. An address that is no longer named only
	 * counts for the instance that it was named for.
	 * @return whether the answer counts
	 */
	boolean answered(String address, long pid, long now) {
		Contact known = this.contacts.get(address);
		if (known == null || (known.pid() != pid && !this.named.contains(address))) {
			return false;
		}
		this.contacts.put(address, new Contact(known.named(), pid, now));
		this.starting.remove(address);
		return true;
	}

	/** Records that this instance has answered its own greeting. */
	void foundSelf(String address) {
		this.ownAddress = address;
		this.contacts.remove(address);
		this.starting.remove(address);
	}

	/** Returns the address of this instance, or an empty text. */
	String ownAddress() {
		return this.ownAddress;
	}

	/** Returns whether the last lookup has named this instance. */
	boolean namesSelf() {
		return names(this.ownAddress);
	}

	/** Returns whether the last lookup has named an address. */
	boolean names(String address) {
		return this.named.contains(address);
	}

	/** Returns whether a new instance was named whose web server does not run yet. */
	boolean isOneStarting(long now) {
		return this.starting.entrySet()
			.stream()
			.anyMatch((one) -> !one.getKey().equals(this.ownAddress) && now - one.getValue() < LONGEST_START);
	}

	/** Returns whether an instance has answered at one of the addresses. */
	boolean contain(long pid) {
		return this.contacts.values().stream().anyMatch((one) -> one.pid() == pid);
	}

	/** Returns where the other instances have answered last, by their node IDs. */
	Map<Long, String> whereabouts() {
		Map<Long, String> found = new HashMap<>();
		this.contacts.entrySet()
			.stream()
			.sorted(Map.Entry.comparingByValue(Comparator.comparingLong(Contact::answered)))
			.forEach((one) -> found.put(one.getValue().pid(), one.getKey()));
		found.remove(NONE);
		return found;
	}

	/** Returns how many other instances there may be. Some have several addresses. */
	long count(long now) {
		return this.contacts.entrySet()
			.stream()
			.filter((one) -> !this.namesEnded || now - one.getValue().answered() < ENDED)
			.map((one) -> (one.getValue().pid() != NONE) ? one.getValue().pid() : one.getKey())
			.distinct()
			.count();
	}

	/**
	 * An address at which there may be an instance.
	 *
	 * @param named when it was last named
	 * @param pid node ID of the instance that answered, or zero
	 * @param answered when that was, or when the address was first named
	 */
	private record Contact(long named, long pid, long answered) {
	}

}
