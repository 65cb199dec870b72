package io.omnipaxos.core.model;

import java.util.Map;

/**
 * A previous configuration of a log. A node remembers it for nodes that are still in that
 * configuration, and tells them how it ended.
 *
 * @param membership its nodes, and their storages as long as its entries are kept
 * @param since index after the stop-sign that started it, zero if there was none
 * @param end index after the stop-sign that ended it
 * @param promise ballot that was promised when that stop-sign was found to be decided.
 * Everything up to there was decided in this ballot or a lower one. Never
 * {@link Ballot#NONE}: if the node had promised nothing, it is the beginning of the next
 * configuration, because a leader that learns of the end from this ballot has to stop
 * leading
 */
public record Former(Membership membership, long since, long end, Ballot promise) {

	public Former {
		if (since < 0 || end <= since) {
			throw new IllegalArgumentException("No configuration lasts from %s to %s".formatted(since, end));
		}
		if (promise.equals(Ballot.NONE)) {
			promise = Ballot.beginning(membership.configuration().configurationId() + 1);
		}
	}

	int configurationId() {
		return this.membership.configuration().configurationId();
	}

	/** Returns this configuration without the data that only nodes in it need. */
	Former reduced() {
		return new Former(new Membership(this.membership.configuration(), Map.of(), Map.of(), this.membership.goesOn()),
				this.since, this.end, this.promise);
	}

}
