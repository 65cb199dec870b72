package io.omnipaxos.autoconfigure.internal;

import java.util.List;

/**
 * Several logs would have the same name.
 */
public class SameLogNameException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private final String name;

	private final transient List<String> types;

	/**
	 * Creates an exception.
	 * @param name common name
	 * @param types annotated classes with the name, or none if beans have it
	 */
	public SameLogNameException(String name, List<String> types) {
		super("Several logs are called %s%s".formatted(name, types.isEmpty() ? "" : ": " + types));
		this.name = name;
		this.types = List.copyOf(types);
	}

	/** Returns the common name. */
	public String name() {
		return this.name;
	}

	/** Returns the annotated classes with the name, or none if beans have it. */
	public List<String> types() {
		return this.types;
	}

}
