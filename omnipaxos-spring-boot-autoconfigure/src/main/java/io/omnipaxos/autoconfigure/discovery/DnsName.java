package io.omnipaxos.autoconfigure.discovery;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;

/**
 * Looks up the addresses of a host name, as the operating system does. The JVM remembers
 * an answer for half a minute, in which new instances would not be found. It
 * distinguishes upper and lower case, which DNS does not, so the lookups use the
 * spellings of the name in turn, each for so long that the JVM has forgotten it by its
 * next turn. A name of three letters is thereby resolved every four seconds, and one of
 * six or more twice a second.
 */
final class DnsName {

	/** A little longer than the JVM remembers an answer by default. */
	private static final Duration CYCLE = Duration.ofSeconds(32);

	/** More spellings would only fill the cache of the JVM. */
	private static final int MOST_LETTERS = 6;

	private final String name;

	private final int spellings;

	private final long sinceNanos = System.nanoTime();

	DnsName(String name) {
		this.name = name;
		this.spellings = 1 << Math.min(MOST_LETTERS, name.chars().filter(Character::isLetter).count());
	}

	List<InetAddress> addresses() throws UnknownHostException {
		String spelling = spelling(Duration.ofNanos(System.nanoTime() - this.sinceNanos));
		try {
			return List.of(InetAddress.getAllByName(spelling));
		}
		catch (UnknownHostException ex) {
			return addressesAsTyped();
		}
	}

	/** The hosts files of musl and of the JDK distinguish upper and lower case. */
	private List<InetAddress> addressesAsTyped() throws UnknownHostException {
		try {
			return List.of(InetAddress.getAllByName(this.name));
		}
		catch (UnknownHostException ex) {
			throw new UnknownHostException("The name '%s' has no address".formatted(this.name));
		}
	}

	/** Returns the name with the case that its letters have at a time. */
	String spelling(Duration elapsed) {
		StringBuilder spelled = new StringBuilder(this.name);
		long rest = elapsed.dividedBy(CYCLE.dividedBy(this.spellings)) % this.spellings;
		for (int i = 0; i < spelled.length() && rest > 0; i++) {
			char letter = spelled.charAt(i);
			if (Character.isLetter(letter)) {
				spelled.setCharAt(i, (rest % 2 == 1) ? otherCase(letter) : letter);
				rest /= 2;
			}
		}
		return spelled.toString();
	}

	private static char otherCase(char letter) {
		return Character.isUpperCase(letter) ? Character.toLowerCase(letter) : Character.toUpperCase(letter);
	}

}
