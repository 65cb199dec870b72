package io.omnipaxos.autoconfigure;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.FormerStorage.Kind;
import io.omnipaxos.autoconfigure.internal.ApplicationName;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties.Storage;
import io.omnipaxos.autoconfigure.internal.Surroundings;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.backup.MachineDirectory;
import io.omnipaxos.storage.internal.file.FileNodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.rocksdb.RocksDbNodeData;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Finds logs in the directories that the settings name, and in those of the instances on
 * this machine. Goes by the names of files, as another process may use a directory, and
 * RocksDB may have left the class path.
 */
final class FormerDirectories {

	private static final Pattern OF_FILES = Pattern.compile("log-\\d+");

	private static final Pattern OF_ROCKSDB = Pattern.compile("\\d+\\.(log|sst)");

	/** Emptying the directory in the settings could delete the logs below it. */
	private static final String MOVE_TO_A_DISK = "move them to a new directory, as docs/advanced/moving.md describes, and set"
			+ " the path of the storage to that. This start has used the present one";

	private final Environment environment;

	private final Storage.@Nullable Type selected;

	private final ApplicationName application;

	FormerDirectories(Environment environment, Storage.@Nullable Type selected, ApplicationName application) {
		this.environment = environment;
		this.selected = selected;
		this.application = application;
	}

	/** Returns the directories with logs, without that of the selected type. */
	List<FormerStorage> find(Surroundings surroundings) {
		List<FormerStorage> found = new ArrayList<>();
		for (Storage.Type type : List.of(Storage.Type.FILE, Storage.Type.ROCKSDB)) {
			path(type).filter((path) -> type != this.selected && mayHaveLogs(path, type))
				.ifPresent((path) -> found.add(former(path, type, Kind.NODE_DIRECTORY,
						"set 'omnipaxos.storage.type' to '%s'".formatted(name(type)))));
		}
		// A test has nothing to do with the developer's logs.
		if (surroundings != Surroundings.TEST) {
			Path own = new MachineDirectory(this.application.directory()).log();
			Path inUse = Optional.ofNullable(this.selected)
				.flatMap(this::path)
				.map(FormerDirectories::absolute)
				.orElse(null);
			for (Path log : Stream.concat(Stream.of(own), usualDirectories()).distinct().toList()) {
				boolean files = mayHaveLogs(log, Storage.Type.FILE);
				if (!absolute(log).equals(inUse) && (files || mayHaveLogs(log, Storage.Type.ROCKSDB))) {
					Kind kind = (files && log.equals(own)) ? Kind.SHARED_DIRECTORY : Kind.OTHER_NAME;
					found.add(former(log, Storage.Type.FILE, kind, MOVE_TO_A_DISK));
				}
			}
		}
		return found;
	}

	/** The path of another mode may have been that directory, or one or two below it. */
	private static Stream<Path> usualDirectories() {
		return withContents(ApplicationName.DIRECTORIES).flatMap(FormerDirectories::withContents);
	}

	private static Stream<Path> withContents(Path directory) {
		return Stream.concat(Stream.of(directory),
				Stream.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]))
					// The root of a volume has it, and only root can read it.
					.filter((name) -> !name.equals("lost+found"))
					.sorted()
					.map(directory::resolve));
	}

	private static Path absolute(Path path) {
		return path.toAbsolutePath().normalize();
	}

	private Optional<Path> path(Storage.Type type) {
		String property = "omnipaxos.storage.%s.path".formatted(name(type));
		String path = Binder.get(this.environment).bind(property, Object.class).orElse("").toString().strip();
		return path.isEmpty() ? Optional.empty() : Optional.of(Path.of(path));
	}

	private static String name(Storage.Type type) {
		return type.name().toLowerCase(Locale.ROOT);
	}

	private static boolean mayHaveLogs(Path directory, Storage.Type type) {
		String[] names = directory.toFile().list();
		if (names != null) {
			return Stream.of(names).anyMatch(((type == Storage.Type.FILE) ? OF_FILES : OF_ROCKSDB).asMatchPredicate());
		}
		try {
			return Files.readAttributes(directory, BasicFileAttributes.class).isDirectory();
		}
		catch (IOException ex) {
			return ex instanceof AccessDeniedException || isBrokenLink(nearestVisible(directory));
		}
	}

	/** Its target may be on a volume that is not mounted. */
	private static boolean isBrokenLink(Path path) {
		return Files.isSymbolicLink(path) && !Files.exists(path);
	}

	/** Returns a path if it can be seen, otherwise the nearest parent that can. */
	private static Path nearestVisible(Path path) {
		Path parent = path.getParent();
		return (parent == null || Files.exists(path, LinkOption.NOFOLLOW_LINKS)) ? path : nearestVisible(parent);
	}

	private static FormerStorage former(Path directory, Storage.Type type, Kind kind, String remedy) {
		Supplier<Optional<NodeIdentity>> owner = () -> {
			try {
				return (type == Storage.Type.FILE) ? FileNodeData.ownerOfLogs(directory)
						: RocksDbNodeData.ownerOfLogs(directory);
			}
			catch (StorageException | LinkageError ex) {
				throw new StorageException(("This node would start empty, although the directory %s may have its logs."
						+ " Let this process read and write it. To start without them, rename it, or change the"
						+ " setting or the working directory that leads there. It can't be read: %s")
					.formatted(nearestVisible(directory), reason(directory, ex)), ex);
			}
		};
		return new FormerStorage("the directory " + directory, remedy, kind, owner);
	}

	private static @Nullable String reason(Path directory, Throwable failure) {
		if (isBrokenLink(nearestVisible(directory))) {
			return "it is a link whose target is missing";
		}
		if (!Files.isExecutable(directory)) {
			return "access is denied";
		}
		return (failure instanceof LinkageError) ? "that needs org.rocksdb:rocksdbjni on the class path"
				: failure.getMessage();
	}

}
