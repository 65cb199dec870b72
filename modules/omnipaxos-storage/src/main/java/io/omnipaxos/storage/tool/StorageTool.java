package io.omnipaxos.storage.tool;

import java.io.File;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.logging.LogManager;
import java.util.stream.Stream;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.storage.internal.backup.BackupReader;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.url.Passwords;
import io.omnipaxos.support.internal.shared.SharedLog;
import org.jspecify.annotations.Nullable;

/**
 * Command line tool that shows, checks, dumps, backs up, restores, moves and recovers
 * logs. Without arguments, it lists its commands. A node has to be stopped while the tool
 * uses its storage. A Spring Boot application runs the tool instead of itself if its
 * first argument is {@code omnipaxos}.
 */
public final class StorageTool {

	private static final String USAGE = """
			show STORAGE       shows the owner and the logs
			check STORAGE      also checks that all data can be read
			dump STORAGE LOG [FIRST [END]]  prints a log as JSON lines, from index FIRST to before END. Also reads a FILE
			backup FROM FILE   writes a backup
			check FILE         checks a backup, and shows its logs
			restore FILE TO    restores a backup as a new history, to an empty place
			move FROM TO       moves the logs to an empty place, in which their history continues
			move FROM... TO    merges the storages of several nodes into a 'database:'
			recover FROM... TO merges the remaining storages into an empty one, whose node is the only voter
			staging TO         drops workflows, sessions, timers and pending effects from a copy of a 'database:'
			cancel FROM        undoes an incomplete move, so that the application starts from here again
			alone STORAGE [NAME]  if the majority is lost permanently: shows what may be missing, or creates the \
			new cluster NAME with this node alone

			STORAGE, FROM and TO:
			  file:DIRECTORY, rocksdb:DIRECTORY, jdbc:...   the storage of one node, which must be stopped
			  database:jdbc:...   the database of instances with omnipaxos.cluster.discovery=database
			The user and password of a database are taken from FROM_USER, FROM_PASSWORD, TO_USER and TO_PASSWORD.

			--cluster=NAME   the cluster in a 'database:' that has several, or the name that it gets in TO
			--node=ID        the node that gets the logs of a backup or a 'database:', 1 by default
			--confirm=HOST/DATABASE  names the database a second time, without which 'staging' changes nothing
			--replace        deletes the logs that the cluster has in the 'database:' TO
			--partial        accepts a backup that lacks the workflows that had left the heap, so that they are lost
			--memory         restores for a cluster in memory: TO only serves its first node, and keeps no vote
			--alone          recovers or moves although the storages are no majority, so that writes may be lost""";

	private final PrintStream out;

	private final PrintStream dumps;

	private final Map<String, String> environment;

	StorageTool(PrintStream out, Map<String, String> environment) {
		this(out, out, environment);
	}

	private StorageTool(PrintStream out, PrintStream dumps, Map<String, String> environment) {
		this.out = out;
		this.dumps = dumps;
		this.environment = environment;
	}

	/**
	 * Runs a command. Exits with status 1 if it fails, and with 2 if there is no such
	 * command.
	 */
	public static void main(String[] args) {
		// PostgreSQL's driver logs a URL that it can't parse, with its password.
		LogManager.getLogManager().reset();
		PrintStream dumps = System.out;
		// Programs read a dump, so neither errors nor the lines of a logger may be in it.
		if (args.length > 0 && args[0].equals("dump")) {
			System.setOut(System.err);
		}
		StorageTool tool = new StorageTool(System.out, dumps, System.getenv());
		try {
			System.exit(tool.run(args));
		}
		catch (RuntimeException ex) {
			// The JVM would print the message of a driver as it is.
			StringWriter trace = new StringWriter();
			ex.printStackTrace(new PrintWriter(trace));
			System.exit(tool.fail(trace.toString(), args));
		}
	}

	int run(String... args) {
		try {
			if (run(Arguments.of(args))) {
				return 0;
			}
			this.out.println(USAGE);
			return 2;
		}
		catch (IllegalArgumentException | StorageException ex) {
			return fail(ex.getMessage(), args);
		}
	}

	private int fail(@Nullable String message, String... args) {
		List<String> known = Stream.of("FROM", "TO")
			.flatMap((side) -> Stream.ofNullable(Login.of(side, this.environment).password()))
			.toList();
		this.out.println(Passwords.in(List.of(args), known).hide(message));
		return 1;
	}

	/** Returns whether there is such a command. */
	private boolean run(Arguments typed) {
		if (typed.is("show", 1) || typed.is("check", 1)) {
			show(typed);
		}
		else if (typed.is("dump", 2) || typed.is("dump", 3) || typed.is("dump", 4)) {
			dump(typed);
		}
		else if (typed.is("backup", 2)) {
			backup(typed);
		}
		else if (typed.is("restore", 2)) {
			restore(typed);
		}
		else if (typed.isWithSources("move")) {
			move(typed);
		}
		else if (typed.isWithSources("recover")) {
			merge(typed);
		}
		else if (typed.is("staging", 1)) {
			staging(typed);
		}
		else if (typed.is("cancel", 1)) {
			cancel(typed);
		}
		else if (typed.is("alone", 1) || typed.is("alone", 2)) {
			typed.allow();
			new NewCluster(this.out, place(typed.get(1), "FROM")).run(typed.is("alone", 2) ? typed.get(2) : null);
		}
		else {
			return false;
		}
		return true;
	}

	private void show(Arguments typed) {
		if (SharedPlace.isNamedBy(typed.get(1))) {
			typed.allow(Arguments.CLUSTER);
			try (SharedPlace place = source(typed)) {
				show(place);
			}
			return;
		}
		if (isBackup(typed.get(1))) {
			typed.allow(Arguments.PARTIAL);
			Backup.check(this.out, file(typed.get(1)), new Inventory(), typed.has(Arguments.PARTIAL));
		}
		else {
			typed.allow();
			show(place(typed.get(1), "FROM"), typed.is("check", 1));
		}
	}

	private static boolean isBackup(String text) {
		if (Place.isNamedBy(text)) {
			return false;
		}
		if (!new File(text).isFile()) {
			throw new IllegalArgumentException(("'%s' is not a storage, and there is no backup file of that name."
					+ " For a storage, use file:DIRECTORY, rocksdb:DIRECTORY or jdbc:...")
				.formatted(text));
		}
		return true;
	}

	private void dump(Arguments typed) {
		Dump dump = new Dump(this.dumps, typed);
		if (SharedPlace.isNamedBy(typed.get(1))) {
			typed.allow(Arguments.CLUSTER);
			try (SharedPlace from = source(typed)) {
				dump.of(from.content()::writeTo);
			}
			return;
		}
		typed.allow();
		if (isBackup(typed.get(1))) {
			dump.of((sink) -> BackupReader.read(file(typed.get(1)), sink));
		}
		else {
			try (NodeData data = place(typed.get(1), "FROM").open()) {
				dump.of(data);
			}
		}
	}

	private void backup(Arguments typed) {
		Backup backup = new Backup(this.out, file(typed.get(2)));
		if (SharedPlace.isNamedBy(typed.get(1))) {
			typed.allow(Arguments.CLUSTER);
			try (SharedPlace from = source(typed)) {
				backup.of(from);
			}
		}
		else {
			typed.allow();
			backup.of(place(typed.get(1), "FROM"));
		}
	}

	private void restore(Arguments typed) {
		if (SharedPlace.isNamedBy(typed.get(2))) {
			typed.allow(Arguments.CLUSTER, Arguments.REPLACE, Arguments.PARTIAL);
			Restore restore = new Restore(this.out, file(typed.get(1)), typed.has(Arguments.PARTIAL));
			try (SharedPlace to = target(typed, restore.cluster())) {
				restore.into(to, typed.has(Arguments.REPLACE));
			}
		}
		else {
			typed.allow(Arguments.CLUSTER, Arguments.NODE, Arguments.MEMORY, Arguments.PARTIAL);
			Place to = place(typed.get(2), "TO");
			new Restore(this.out, file(typed.get(1)), typed.has(Arguments.PARTIAL)).into(to, typed.cluster(),
					typed.node(), typed.has(Arguments.MEMORY));
		}
	}

	private void move(Arguments typed) {
		if (typed.sources().size() > 1 && !SharedPlace.isNamedBy(typed.target())) {
			throw new IllegalArgumentException("Several storages only move to a 'database:'. Move"
					+ " each node to its own target, or merge them with 'recover'");
		}
		if (SharedPlace.isNamedBy(typed.get(1)) && SharedPlace.isNamedBy(typed.get(2))) {
			throw new IllegalArgumentException("To move from one database to another, stop all instances, and copy"
					+ " the tables omnipaxos_shared_* together with your own. Or move to a directory, and from there");
		}
		if (SharedPlace.isNamedBy(typed.target())) {
			merge(typed);
		}
		else if (SharedPlace.isNamedBy(typed.get(1))) {
			typed.allow(Arguments.CLUSTER, Arguments.NODE);
			try (SharedPlace from = source(typed)) {
				new MoveFromDatabase(this.out, from).run(place(typed.get(2), "TO"), typed.node());
			}
		}
		else {
			typed.allow(Arguments.CLUSTER);
			new Move(this.out, place(typed.get(1), "FROM"), place(typed.get(2), "TO"), typed.cluster()).run();
		}
	}

	private void merge(Arguments typed) {
		List<Place> sources = typed.sources().stream().map((text) -> place(text, "FROM")).toList();
		if (SharedPlace.isNamedBy(typed.target())) {
			typed.allow(Arguments.CLUSTER, Arguments.REPLACE, Arguments.ALONE);
			try (Survivors from = new Survivors(sources); SharedPlace to = target(typed, from.cluster())) {
				new MoveToDatabase(this.out, from, to).run(typed.has(Arguments.ALONE), typed.has(Arguments.REPLACE));
				Renaming.tell(this.out, from.cluster(), to.cluster());
			}
		}
		else {
			typed.allow(Arguments.ALONE);
			try (Survivors from = new Survivors(sources)) {
				new Recovery(this.out, from, place(typed.target(), "TO")).run(typed.has(Arguments.ALONE));
			}
		}
	}

	private void staging(Arguments typed) {
		if (!SharedPlace.isNamedBy(typed.get(1))) {
			throw new IllegalArgumentException("'staging' changes a copy of the database that instances share. Name it"
					+ " as in database:jdbc:postgresql://staging-db/shop. Restore a backup file to that database first");
		}
		typed.allow(Arguments.CLUSTER, Arguments.CONFIRM);
		try (SharedPlace copy = SharedPlace.source(typed.get(1), Login.of("TO", this.environment), typed.cluster())) {
			new Staging(this.out, copy).run(typed.options().get(Arguments.CONFIRM));
		}
	}

	private void cancel(Arguments typed) {
		if (SharedPlace.isNamedBy(typed.get(1))) {
			typed.allow(Arguments.CLUSTER);
			try (SharedPlace from = source(typed)) {
				new MoveFromDatabase(this.out, from).cancel();
			}
		}
		else {
			typed.allow();
			Move.cancel(this.out, place(typed.get(1), "FROM"));
		}
	}

	private static Path file(String text) {
		if (Place.isNamedBy(text) || SharedPlace.isNamedBy(text) || text.startsWith("~")) {
			throw new IllegalArgumentException(
					"'%s' is not the path of a backup. Use 'backup FROM FILE' or 'restore FILE TO'".formatted(text));
		}
		return Path.of(text);
	}

	private SharedPlace source(Arguments typed) {
		return SharedPlace.source(typed.get(1), Login.of("FROM", this.environment), typed.cluster());
	}

	private SharedPlace target(Arguments typed, String clusterOfSource) {
		return SharedPlace.target(typed.target(), Login.of("TO", this.environment), typed.cluster(), clusterOfSource);
	}

	private void show(SharedPlace place) {
		Collection<SharedLog> logs = place.existingLogs().values();
		Inventory inventory = new Inventory();
		place.content().writeTo(inventory);
		this.out.printf("All logs of %s can be read%n", place);
		logs.stream()
			.map(SharedLog::moved)
			.filter(Objects::nonNull)
			.distinct()
			.forEach((destination) -> this.out.printf("They were moved to %s%n", destination));
		inventory.lines().forEach(this.out::println);
	}

	private Place place(String text, String side) {
		return new Place(text, Login.of(side, this.environment));
	}

	private void show(Place place, boolean checked) {
		try (NodeData data = place.open(); OpenLogs logs = OpenLogs.of(data)) {
			NodeIdentity identity = data.identity();
			this.out.printf("Cluster %s, node %s, storage %s%n", identity.cluster(), identity.node(),
					identity.storageId());
			MoveMark.of(identity).ifPresent((mark) -> this.out.println(mark.stage().advice()));
			logs.storages().forEach((name, log) -> show(name, log, checked));
		}
	}

	/** Returns the configuration of a log, and the next one if the log has ended. */
	private static String configuration(StoredState state) {
		ClusterConfig recorded = state.configuration();
		Membership latest = state.lineage().latest();
		if (latest != null
				&& (recorded == null || latest.configuration().configurationId() > recorded.configurationId())) {
			return latest.goesOn() ? latest.configuration().toString() : "ended for " + latest.configuration();
		}
		return (recorded != null) ? recorded.toString() : "never used";
	}

	private void show(String name, Storage log, boolean checked) {
		StoredState state = log.load();
		this.out.printf("Log %s: %s, decided below index %s%s, %s, ballot %s%n", name,
				Inventory.range(state.compactedIndex(), state.acceptedIndex()), state.decidedIndex(),
				(state.snapshot() != null)
						? ", a snapshot of those before with %s bytes".formatted(state.snapshot().size()) : "",
				configuration(state), state.acceptedRound());
		if (checked) {
			this.out.printf("Log %s: all of its %s bytes can be read%n", name, LogCheck.read(log));
		}
	}

}
