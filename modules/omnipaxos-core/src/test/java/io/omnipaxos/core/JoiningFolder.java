package io.omnipaxos.core;

import java.util.List;

import io.omnipaxos.core.model.Payload;
import org.jspecify.annotations.Nullable;

/** A snapshot is the text of all its entries. */
public final class JoiningFolder implements SnapshotFolder {

	@Override
	public Fold begin(@Nullable Payload base) {
		StringBuilder joined = new StringBuilder((base != null) ? base.asText() : "");
		return new Fold() {

			@Override
			public void add(List<Payload> entries) {
				entries.forEach((entry) -> joined.append(entry.asText()));
			}

			@Override
			public Payload finish() {
				return Payload.ofText(joined.toString());
			}

		};
	}

}
