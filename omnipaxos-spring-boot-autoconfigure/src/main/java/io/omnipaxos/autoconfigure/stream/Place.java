package io.omnipaxos.autoconfigure.stream;

import org.jspecify.annotations.Nullable;

/** A position in a view. It is looked up for each client and event. */
final class Place {

	private final View view;

	private final String position;

	private final int hash;

	Place(View view, String position) {
		this.view = view;
		this.position = position;
		this.hash = 31 * view.hashCode() + position.hashCode();
	}

	View view() {
		return this.view;
	}

	String position() {
		return this.position;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof Place place && this.position.equals(place.position) && this.view.equals(place.view);
	}

	@Override
	public int hashCode() {
		return this.hash;
	}

}
