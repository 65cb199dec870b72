package io.omnipaxos.test.internal.chaos;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * The hazards that a run may have.
 *
 * @param name name on the command line
 * @param hazards allowed hazards
 * @param each whether each seed has all of them, or a random half
 */
public record Profile(String name, Set<Hazard> hazards, boolean each) {

	/** Any combination of the hazards that a cluster has to tolerate. */
	public static final Profile ALL = new Profile("all", EnumSet.complementOf(EnumSet.of(Hazard.UNEVEN_LOGS)), false);

	/** Only appends and barriers. */
	public static final Profile CALM = new Profile("calm", EnumSet.of(Hazard.BARRIERS), true);

	/** Unreliable links. */
	public static final Profile LINKS = new Profile("links",
			EnumSet.of(Hazard.LOSS, Hazard.DUPLICATION, Hazard.DELAY, Hazard.CUTS, Hazard.PARTITIONS, Hazard.BARRIERS),
			true);

	/**
	 * Links like TCP connections: messages are in order, and lost connections are
	 * reported.
	 */
	public static final Profile STREAMS = new Profile("streams", EnumSet.of(Hazard.DELAY, Hazard.IN_ORDER, Hazard.CUTS,
			Hazard.PARTITIONS, Hazard.ANNOUNCED_LINKS, Hazard.ANNOUNCED_LOSSES), true);

	/** Power failures and slow or failing disks. */
	public static final Profile NODES = new Profile("nodes", EnumSet.of(Hazard.CRASHES, Hazard.LEADER_CRASHES,
			Hazard.PAUSES, Hazard.SLOW_DISKS, Hazard.DISK_ERRORS, Hazard.BARRIERS), true);

	/** Trims and snapshots while some nodes are not running. */
	public static final Profile COMPACTION = new Profile("compaction", EnumSet.of(Hazard.TRIMS, Hazard.SNAPSHOTS,
			Hazard.LOSS, Hazard.PARTITIONS, Hazard.CRASHES, Hazard.SLOW_DISKS, Hazard.TINY_LIMITS), true);

	/** Frequent changes of the leader. */
	public static final Profile ELECTIONS = new Profile("elections", EnumSet.of(Hazard.PRIORITIES, Hazard.TAKE_OVERS,
			Hazard.HAND_OVERS, Hazard.PARTITIONS, Hazard.DELAY, Hazard.LOSS, Hazard.BARRIERS), true);

	/** Logs in memory, which are lost when their node stops. */
	public static final Profile MEMORY = new Profile("memory", EnumSet.of(Hazard.LOST_STORAGES, Hazard.SNAPSHOTS,
			Hazard.SNAPSHOTTER_ERRORS, Hazard.LOSS, Hazard.TINY_LIMITS, Hazard.ODD_TIMEOUTS, Hazard.SILENCE), true);

	/** Several consecutive configurations. */
	public static final Profile CONFIGURATIONS = new Profile("configurations", EnumSet.of(Hazard.NEXT_CONFIGURATIONS,
			Hazard.CRASHES, Hazard.LEADER_CRASHES, Hazard.PARTITIONS, Hazard.LOSS, Hazard.SNAPSHOTS, Hazard.BARRIERS),
			true);

	/** Nodes with different settings. */
	public static final Profile UNEVEN = new Profile("uneven", EnumSet.of(Hazard.UNEVEN_NODES, Hazard.UNEVEN_LOGS,
			Hazard.TINY_LIMITS, Hazard.ODD_TIMEOUTS, Hazard.PARTITIONS, Hazard.CRASHES, Hazard.LEADER_CRASHES), true);

	private static final List<Profile> NAMED = List.of(ALL, CALM, LINKS, STREAMS, NODES, COMPACTION, ELECTIONS, MEMORY,
			CONFIGURATIONS, UNEVEN);

	/**
	 * Returns a profile by name, or one with exactly the listed hazards.
	 * @param text name, or hazards separated by commas
	 */
	public static Profile named(String text) {
		for (Profile profile : NAMED) {
			if (profile.name.equals(text)) {
				return profile;
			}
		}
		List<Hazard> listed = Arrays.stream(text.split(","))
			.map((hazard) -> Hazard.valueOf(hazard.trim().toUpperCase(Locale.ROOT).replace('-', '_')))
			.toList();
		return new Profile(text, EnumSet.copyOf(listed), true);
	}

	/** Returns random hazards for a run. */
	Set<Hazard> draw(SplittableRandom random) {
		if (this.each) {
			return this.hazards;
		}
		List<Hazard> some = new ArrayList<>(this.hazards);
		some.removeIf((hazard) -> random.nextBoolean());
		return some.isEmpty() ? EnumSet.noneOf(Hazard.class) : EnumSet.copyOf(some);
	}

}
