package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

/** What happens to machines in production. A fault has ended when its method returns. */
enum ProductionFault {

	KILL, FULL_DISK, ALL_DISKS_FULL, FAILED_SYNCS, BIT_IN_THE_LOG, BIT_IN_A_TABLE, FILE_THAT_DOES_NOT_OPEN,
	REPLACED_DISK, HEAP_SPIKE, EXPIRED_CERTIFICATE, ROLLING_RESTART;

	static final Duration PATIENCE = Duration.ofMinutes(5);

	private static final Duration FULL = Duration.ofSeconds(20);

	boolean flipsABit() {
		return this == BIT_IN_THE_LOG || this == BIT_IN_A_TABLE;
	}

	boolean strikesAll() {
		return this == ALL_DISKS_FULL || this == ROLLING_RESTART;
	}

	void strike(ProductionCluster cluster, ProductionMachine victim, Random random) throws IOException {
		String key = ProductionCluster.oldKey(random.nextInt(ProductionCluster.OLD_KEYS));
		switch (this) {
			case KILL -> victim.kill();
			case FULL_DISK -> fill(List.of(victim));
			case ALL_DISKS_FULL -> fill(cluster.machines());
			case FAILED_SYNCS -> victim.failSyncs(Duration.ofSeconds(3));
			// Entries and snapshots are JSON, and rows are not.
			case BIT_IN_THE_LOG -> victim.flip(Pattern.compile('"' + key), random);
			case BIT_IN_A_TABLE -> victim.flip(Pattern.compile("[^\"]" + key), random);
			case FILE_THAT_DOES_NOT_OPEN -> victim.crashAndDamage();
			case REPLACED_DISK -> victim.replaceDisk();
			case HEAP_SPIKE -> assertThatIOException().isThrownBy(() -> victim.client().post("spike", PATIENCE));
			case EXPIRED_CERTIFICATE -> expire(victim);
			case ROLLING_RESTART -> cluster.machines().forEach((machine) -> {
				machine.stop();
				cluster.awaitWell(PATIENCE);
			});
		}
	}

	private static void fill(List<ProductionMachine> machines) throws IOException {
		for (ProductionMachine machine : machines) {
			machine.fillDisk();
		}
		Pause.of(FULL);
		for (ProductionMachine machine : machines) {
			machine.freeDisk();
		}
	}

	/** The renewal comes late, so that there is a time without a valid certificate. */
	private static void expire(ProductionMachine victim) throws IOException {
		victim.renewCertificate(Duration.ofSeconds(20));
		await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(() -> !victim.takesNewClients());
		victim.renewCertificate(Duration.ofDays(7));
		await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(victim::takesNewClients);
	}

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT).replace('_', ' ');
	}

}
