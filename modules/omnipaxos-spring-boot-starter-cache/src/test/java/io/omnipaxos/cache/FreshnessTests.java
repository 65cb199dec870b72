package io.omnipaxos.cache;

import java.util.concurrent.TimeUnit;

import io.omnipaxos.cache.Freshness.Moment;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FreshnessTests {

	private final Freshness freshness = new Freshness();

	@Test
	void leaseEndsWhenEitherClockSaysSo() {
		Moment now = Moment.now();
		long ahead = TimeUnit.HOURS.toNanos(1);
		this.freshness.leased(new Moment(now.nanos() + ahead, now.millis() + ahead));
		assertThat(this.freshness.hasLease()).isTrue();
		this.freshness.leased(new Moment(now.nanos() + ahead, now.millis() - EvictionTable.LEASE.toMillis()));
		assertThat(this.freshness.hasLease()).isFalse();
		this.freshness.leased(new Moment(now.nanos() - EvictionTable.LEASE.toNanos(), now.millis() + ahead));
		assertThat(this.freshness.hasLease()).isFalse();
	}

	@Test
	void missedEvictionsMakeEveryOlderValueStale() {
		long before = this.freshness.stamp();
		this.freshness.missed(10);
		assertThat(this.freshness.isFresh(5, before)).isFalse();
		assertThat(this.freshness.isFresh(5, this.freshness.stamp())).isTrue();
	}

}
