package io.omnipaxos.objects.internal.json;

/**
 * A part of a type whose values can't be restored from JSON.
 *
 * @param path path of the part from the type on, such as {@code Order.lines[].price}
 * @param reason cause, and how to fix it
 */
public record Flaw(String path, String reason) {

	@Override
	public String toString() {
		return this.path + " " + this.reason;
	}

}
