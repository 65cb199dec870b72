package io.omnipaxos.test.internal;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import io.omnipaxos.test.FreePorts;

/**
 * A separate database server, started from the programs that are installed on this
 * machine. It listens on the loopback interface, and syncs its commits. The administrator
 * needs no password.
 */
public final class DatabaseServer implements AutoCloseable {

	private static final Duration PATIENCE = Duration.ofMinutes(1);

	private static final String USER = System.getProperty("user.name");

	/** Directory of Linux whose files are in memory, where a sync takes no time. */
	private static final Path MEMORY = Path.of("/dev/shm");

	/** Free space that a server may need there. */
	private static final long ROOM = 2L << 30;

	private final Process process;

	private final String url;

	private final List<String> stop;

	private DatabaseServer(List<String> start, String ready, List<String> stop, String url) throws IOException {
		this.url = url;
		this.stop = stop;
		this.process = new ProcessBuilder(start).redirectErrorStream(true).start();
		awaitLine(ready);
	}

	/**
	 * Starts PostgreSQL.
	 * @param directory directory for its data, which must not exist yet
	 * @param port port of the loopback interface
	 */
	public static DatabaseServer postgreSql(Path directory, int port) throws IOException {
		return postgreSql(directory, port, List.of());
	}

	/** Same as above, with further options of the server. */
	public static DatabaseServer postgreSql(Path directory, int port, List<String> options) throws IOException {
		run(postgreSqlCommand("initdb", "--pgdata=" + directory, "--username=postgres", "--auth=trust",
				"--encoding=UTF8", "--no-locale"));
		return new DatabaseServer(
				command(postgreSqlCommand("postgres", "-D", directory.toString(), "-p", String.valueOf(port), "-c",
						"listen_addresses=127.0.0.1", "-c", "unix_socket_directories="),
						options.toArray(String[]::new)),
				"ready to accept connections",
				postgreSqlCommand("pg_ctl", "stop", "--mode=fast", "--pgdata=" + directory),
				"jdbc:postgresql://127.0.0.1:%s/postgres?user=postgres".formatted(port));
	}

	/** Returns the command that runs a program of PostgreSQL, or PgBouncer. */
	public static List<String> postgreSqlCommand(String name, String... arguments) throws IOException {
		// They refuse to run as root, so files have to belong to another user.
		List<String> prefix = USER.equals("root") ? List.of("unshare", "--user") : List.of();
		return command(command(prefix, program(name)), arguments);
	}

	/**
	 * Starts MariaDB.
	 * @param directory directory for its data, which must not exist yet
	 * @param port port of the loopback interface
	 */
	public static DatabaseServer mariaDb(Path directory, int port) throws IOException {
		String data = "--datadir=" + directory;
		// The server deletes all temporary tables in this directory when it starts.
		String temporary = "--tmpdir=" + Files.createDirectories(directory.resolveSibling("temporary-" + port));
		run(List.of(program("mariadb-install-db"), "--no-defaults", data, temporary, "--user=" + USER,
				"--auth-root-authentication-method=normal", "--skip-test-db"));
		return new DatabaseServer(
				List.of(program("mariadbd"), "--no-defaults", data, temporary, "--user=" + USER, "--port=" + port,
						"--bind-address=127.0.0.1", "--socket=socket"),
				"ready for connections", List.of(), "jdbc:mariadb://127.0.0.1:%s/?user=root".formatted(port));
	}

	/**
	 * Starts MySQL.
	 * @param directory directory for its data, which must not exist yet
	 * @param port port of the loopback interface
	 */
	public static DatabaseServer mySql(Path directory, int port) throws IOException {
		Path server = findMySql().orElseThrow(() -> new IOException("There is no MySQL on this machine"));
		List<String> common = List.of(server.toString(), "--no-defaults", "--datadir=" + directory, "--user=" + USER,
				"--tmpdir=" + Files.createDirectories(directory.resolveSibling("temporary-" + port)),
				"--performance-schema=OFF", "--innodb-redo-log-capacity=32M");
		run(command(common, "--initialize-insecure"));
		return new DatabaseServer(
				command(common, "--port=" + port, "--bind-address=127.0.0.1", "--socket=socket", "--mysqlx=OFF"),
				"ready for connections", List.of(),
				"jdbc:mysql://127.0.0.1:%s/?user=root&sslMode=DISABLED".formatted(port));
	}

	/** Returns whether PostgreSQL is installed on this machine. */
	public static boolean hasPostgreSql() {
		return find("postgres").isPresent();
	}

	/** Returns whether PgBouncer is installed on this machine. */
	public static boolean hasPgBouncer() {
		return find("pgbouncer").isPresent();
	}

	/** Returns whether MariaDB is installed on this machine. */
	public static boolean hasMariaDb() {
		return find("mariadbd").isPresent();
	}

	/**
	 * Returns whether MySQL is installed on this machine: in {@code MYSQL_HOME}, in the
	 * path, or in {@code /opt/mysql}.
	 */
	public static boolean hasMySql() {
		return findMySql().isPresent();
	}

	/** MariaDB installs its server under the name {@code mysqld}, too. */
	private static Optional<Path> findMySql() {
		Stream<Path> homes = Stream.concat(Stream.ofNullable(System.getenv("MYSQL_HOME")), Stream.of("/opt/mysql"))
			.map((home) -> Path.of(home, "bin"));
		return Stream.concat(homes, directories().stream())
			.map((directory) -> directory.resolve("mysqld"))
			.filter((server) -> Files.isExecutable(server) && !Files.exists(server.resolveSibling("mariadbd")))
			.findFirst();
	}

	private static List<String> command(List<String> prefix, String... rest) {
		return Stream.concat(prefix.stream(), Stream.of(rest)).toList();
	}

	private static String program(String name) throws IOException {
		return find(name).orElseThrow(() -> new IOException("There is no %s on this machine".formatted(name)))
			.toString();
	}

	private static Optional<Path> find(String program) {
		return directories().stream().map((one) -> one.resolve(program)).filter(Files::isExecutable).findFirst();
	}

	/**
	 * Debian installs servers in directories that are not in the path of ordinary users.
	 */
	private static List<Path> directories() {
		List<Path> directories = new ArrayList<>();
		Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(Path::of).forEach(directories::add);
		directories.add(Path.of("/usr/sbin"));
		try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
			versions.sorted(Comparator.reverseOrder()).map((one) -> one.resolve("bin")).forEach(directories::add);
		}
		catch (IOException ex) {
			// The program is not installed.
		}
		return directories;
	}

	/** Runs a command to its end, and throws its output if it fails. */
	public static void run(List<String> command) throws IOException {
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		try {
			if (process.waitFor() != 0) {
				throw new IOException("%s has failed: %s".formatted(command, output));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException("Interrupted", ex);
		}
	}

	/**
	 * Waits for a line of output, and keeps reading after it, as the server would block
	 * otherwise.
	 */
	private void awaitLine(String ready) throws IOException {
		CompletableFuture<Void> seen = new CompletableFuture<>();
		Thread reader = new Thread(() -> {
			StringBuilder before = new StringBuilder();
			try (BufferedReader lines = this.process.inputReader(StandardCharsets.UTF_8)) {
				for (String line = lines.readLine(); line != null; line = lines.readLine()) {
					if (line.contains(ready)) {
						seen.complete(null);
					}
					else if (!seen.isDone()) {
						before.append(line).append('\n');
					}
				}
				seen.completeExceptionally(new IOException("The server has ended: " + before));
			}
			catch (IOException ex) {
				seen.completeExceptionally(ex);
			}
		}, "database-output");
		reader.setDaemon(true);
		reader.start();
		try {
			seen.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
		}
		catch (ExecutionException | TimeoutException ex) {
			this.process.destroyForcibly();
			throw new IOException("The server does not start", ex);
		}
		catch (InterruptedException ex) {
			this.process.destroyForcibly();
			Thread.currentThread().interrupt();
			throw new IOException("Interrupted", ex);
		}
	}

	/**
	 * Starts a server that is stopped and deleted when this process ends. Its data are in
	 * memory where there is room: on a disk, tests mostly wait for it.
	 * @param start starts the server in a directory, at a port
	 */
	public static DatabaseServer untilExit(Start start) {
		try {
			Path parent = hasRoom(MEMORY) ? MEMORY : Path.of(System.getProperty("java.io.tmpdir"));
			Path directory = Files.createTempDirectory(parent, "database");
			DatabaseServer server = start.in(directory.resolve("data"), FreePorts.take());
			Runtime.getRuntime().addShutdownHook(new Thread(() -> server.endIn(directory)));
			return server;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static boolean hasRoom(Path directory) throws IOException {
		return Files.isWritable(directory) && Files.getFileStore(directory).getUsableSpace() >= ROOM;
	}

	private void endIn(Path directory) {
		try {
			close();
			try (Stream<Path> files = Files.walk(directory)) {
				files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the JDBC URL of the administrator. */
	public String url() {
		return this.url;
	}

	/** Stops the server normally, and closes all connections. */
	@Override
	public void close() throws IOException {
		if (this.stop.isEmpty()) {
			this.process.destroy();
		}
		else {
			run(this.stop);
		}
		this.process.onExit().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
	}

	/** Starts a server. */
	@FunctionalInterface
	public interface Start {

		/** See {@link #postgreSql}. */
		DatabaseServer in(Path directory, int port) throws IOException;

	}

}
