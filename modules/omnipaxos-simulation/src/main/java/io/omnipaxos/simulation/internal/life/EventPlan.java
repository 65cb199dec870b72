package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The events of a run. It has several acts. In each of them, two kinds of events overlap,
 * together with others: with many of them in a third of all runs, and with a storm of
 * small writes in an eighth. Runs with consecutive seeds go through all pairs of kinds.
 * Random combinations would hardly ever include some of them.
 *
 * @param seed seed of all other decisions
 * @param nodes initial number of nodes
 * @param release initial release of the application
 * @param late whether the last node starts late, with a storage that was used in a test
 * @param storm whether there are constant writes, with small messages and slow disks
 * @param database whether the nodes are instances that share a database
 * @param events events in their order
 */
record EventPlan(long seed, int nodes, int release, boolean late, boolean storm, boolean database, List<Event> events) {

	private static final String LATE = " and the last one late";

	private static final String STORMY = " in a storm";

	private static final String SHARED = " on a database";

	/** Duration of the storm in each act. */
	static final Duration STORM = Duration.ofSeconds(5);

	private static final int ACTS = 3;

	private static final int MOST_OTHERS = 3;

	private static final int MOST_IN_A_CROWD = 12;

	private static final int MOST_IN_A_STORM = 40;

	/** Power of two, in milliseconds. */
	private static final int LONGEST_WORK = 10;

	private static final int LONGEST = 13;

	/** Longer than the election of another leader. */
	private static final int LONGEST_GUST = 12;

	private static final List<Deed> DEEDS = Stream.of(Deed.values()).filter((deed) -> !deed.needsDatabase()).toList();

	/** Events of instances without disks, peers and votes. */
	private static final List<Deed> ON_DATABASE = List.of(Deed.KILL, Deed.LOSE_ALL_POWER, Deed.STOP, Deed.PAUSE,
			Deed.SET_CLOCK, Deed.SNAPSHOT, Deed.ROLL_OUT_RELEASE, Deed.TAKE_RELEASE_BACK, Deed.CUT_OFF_DATABASE,
			Deed.FAIL_OVER, Deed.LOSE_STATEMENTS, Deed.LOSE_STATEMENTS, Deed.SLOW_DOWN_DATABASE);

	/** Trims only occur in the last act, because nodes can't be added afterwards. */
	private static final List<Deed> OTHERS = DEEDS.stream().filter((deed) -> deed != Deed.TRIM).toList();

	/** Events that change the leader, or lose or delay messages. */
	private static final List<Deed> GUSTS = List.of(Deed.LEAD, Deed.LEAD, Deed.LEAD, Deed.CUT_ONE_LINK,
			Deed.CUT_ONE_LINK, Deed.CUT_ONE_WAY, Deed.CUT_ONE_WAY, Deed.CUT_OFF, Deed.PAUSE, Deed.STALL_DISK, Deed.KILL,
			Deed.LOSE_POWER, Deed.SNAPSHOT, Deed.SLOW_DOWN_NETWORK, Deed.SLOW_DOWN_NETWORK);

	private static final List<List<Deed>> PAIRS = pairs();

	EventPlan {
		events = events.stream().sorted(Comparator.comparing(Event::act).thenComparing(Event::at)).toList();
	}

	/** Returns all pairs that include an operator's work, in random order. */
	private static List<List<Deed>> pairs() {
		List<List<Deed>> pairs = new ArrayList<>();
		for (Deed first : DEEDS) {
			DEEDS.stream()
				.filter((second) -> first.isWork() || second.isWork())
				.forEach((second) -> pairs.add(List.of(first, second)));
		}
		Collections.shuffle(pairs, new Random(1));
		return pairs;
	}

	/** Returns the plan for a seed. */
	static EventPlan draw(long seed) {
		SplittableRandom random = new SplittableRandom(seed);
		int nodes = random.nextInt(4) == 0 ? 5 : 3;
		int release = random.nextInt(1, Timepiece.LAST_RELEASE + 1);
		List<List<Deed>> pairs = IntStream.range(0, ACTS)
			.mapToObj((number) -> PAIRS.get((int) Math.floorMod(seed * ACTS + number, (long) PAIRS.size())))
			.sorted(Comparator.comparing((pair) -> pair.contains(Deed.TRIM)))
			.toList();
		List<Event> events = new ArrayList<>();
		for (int act = 1; act <= ACTS; act++) {
			List<Deed> pair = pairs.get(act - 1);
			Event first = event(random, act, 0, pair.get(0));
			events.add(first);
			// The duration of an operator's work is not planned, and may be very short.
			long longest = first.deed().isWork() ? anyTime(random, LONGEST_WORK) : first.lasting().toMillis();
			events.add(event(random, act, random.nextLong(longest), pair.get(1)));
			events.addAll(others(random, act, random.nextInt(MOST_OTHERS + 1)));
		}
		if (release < Timepiece.FIRST_RELEASE) {
			events.addAll(addLog(random));
		}
		boolean late = random.nextInt(5) == 0;
		// Some faults only have an effect after several other events.
		if (random.nextInt(3) == 0) {
			for (int act = 1; act <= ACTS; act++) {
				events.addAll(others(random, act, random.nextInt(MOST_IN_A_CROWD + 1)));
			}
		}
		boolean storm = random.nextInt(8) == 0;
		if (storm) {
			for (int act = 1; act <= ACTS; act++) {
				events.addAll(gusts(random, act));
			}
		}
		return new EventPlan(seed, nodes, release, late, storm, false, events);
	}

	/** Returns the plan for a seed, with instances that share a database. */
	static EventPlan drawOnDatabase(long seed) {
		SplittableRandom random = new SplittableRandom(seed);
		List<Event> events = new ArrayList<>();
		for (int act = 1; act <= ACTS; act++) {
			for (int left = random.nextInt(2, MOST_IN_A_CROWD); left > 0; left--) {
				events.add(event(random, act, anyTime(random, LONGEST_GUST),
						ON_DATABASE.get(random.nextInt(ON_DATABASE.size()))));
			}
		}
		return new EventPlan(seed, random.nextInt(1, 6), random.nextInt(1, Timepiece.LAST_RELEASE + 1), false,
				random.nextInt(4) == 0, true, events);
	}

	/** Returns many short events that overlap. */
	private static List<Event> gusts(SplittableRandom random, int act) {
		return Stream
			.generate(() -> new Event(act, Duration.ofMillis(random.nextLong(STORM.toMillis())),
					GUSTS.get(random.nextInt(GUSTS.size())), random.nextInt(5),
					Duration.ofMillis(anyTime(random, LONGEST_GUST))))
			.limit(random.nextInt(MOST_IN_A_STORM))
			.toList();
	}

	private static List<Event> others(SplittableRandom random, int act, int count) {
		return Stream
			.generate(
					() -> event(random, act, anyTime(random, LONGEST_WORK), OTHERS.get(random.nextInt(OTHERS.size()))))
			.limit(count)
			.toList();
	}

	/**
	 * Returns events in which a release that adds a log is rolled out, and the nodes that
	 * have it are replaced before the others get it.
	 */
	private static List<Event> addLog(SplittableRandom random) {
		Duration pause = Duration.ofMillis(random.nextLong(1_000, 4_000));
		Duration halfway = pause.plusMillis(random.nextLong(2_000, 3_000));
		Event replacement = new Event(1, halfway, Deed.REPLACE, 0, Duration.ZERO);
		return List.of(new Event(1, Duration.ZERO, Deed.ROLL_OUT_RELEASE, 0, pause), replacement, replacement);
	}

	private static Event event(SplittableRandom random, int act, long at, Deed deed) {
		return new Event(act, Duration.ofMillis(at), deed, random.nextInt(5),
				Duration.ofMillis(anyTime(random, LONGEST)));
	}

	/** Returns a duration in milliseconds, with a logarithmic distribution. */
	private static long anyTime(SplittableRandom random, int longest) {
		long order = 1L << random.nextInt(longest);
		return random.nextLong(order, 2 * order);
	}

	/**
	 * Parses the result of {@link #toString}. Lines that begin with # are comments.
	 */
	static EventPlan parse(String text) {
		List<String> lines = text.lines().filter((line) -> !line.isBlank() && !line.startsWith("#")).toList();
		String[] first = lines.get(0).split(" ");
		return new EventPlan(Long.parseLong(first[1]), Integer.parseInt(first[3]), Integer.parseInt(first[7]),
				lines.get(0).contains(LATE), lines.get(0).endsWith(STORMY), lines.get(0).contains(SHARED),
				lines.stream().skip(1).map(Event::parse).toList());
	}

	/** Returns the events of each act. */
	Collection<List<Event>> acts() {
		return this.events.stream()
			.collect(Collectors.groupingBy(Event::act, TreeMap::new, Collectors.toList()))
			.values();
	}

	EventPlan with(List<Event> others) {
		return new EventPlan(this.seed, this.nodes, this.release, this.late, this.storm, this.database, others);
	}

	@Override
	public String toString() {
		return "seed %s with %s nodes of release %s%s%s%s%n".formatted(this.seed, this.nodes, this.release,
				this.database ? SHARED : "", this.late ? LATE : "", this.storm ? STORMY : "")
				+ this.events.stream().map((event) -> event + System.lineSeparator()).collect(Collectors.joining());
	}

}
