package io.omnipaxos.session;

/** An attribute can't be stored, so none of the changes of its request are saved. */
final class UnserializableAttributeException extends IllegalArgumentException {

	UnserializableAttributeException(String message) {
		super(message);
	}

}
