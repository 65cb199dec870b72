package io.omnipaxos.architecture;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;

/** The modules, classes and sources of the whole project on the disk. */
final class Project {

	private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

	private static final Map<String, JavaClasses> CLASSES = new ConcurrentHashMap<>();

	private Project() {
	}

	/** Returns the directory of the parent pom. */
	static Path root() {
		Path directory = Path.of("").toAbsolutePath();
		while (!Files.exists(directory.resolve("CONTRIBUTING.md"))) {
			directory = directory.getParent();
			if (directory == null) {
				throw new IllegalStateException("Not inside the project");
			}
		}
		return directory;
	}

	/** Returns the directory of every module that the parent pom names. */
	static List<Path> modules() {
		try {
			return MODULE.matcher(Files.readString(root().resolve("pom.xml")))
				.results()
				.map((module) -> root().resolve(module.group(1)))
				.toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the directory of the module with this artifact ID. */
	static Path module(String name) {
		return modules().stream()
			.filter((module) -> module.endsWith(name))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("pom.xml has no module " + name));
	}

	/** Returns the compiled classes of a module, without those of its tests. */
	static JavaClasses classesOf(String module) {
		return CLASSES.computeIfAbsent(module, Project::importClasses);
	}

	private static JavaClasses importClasses(String module) {
		return new ClassFileImporter().importPath(compiled(module));
	}

	/**
	 * Returns the directory of a module's compiled classes: the one on the class path,
	 * because an IDE has its own, or else Maven's.
	 */
	static Path compiled(String module) {
		Path target = module(module).resolve("target");
		Path classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.map(Path::of)
			.filter((entry) -> entry.startsWith(target) && entry.endsWith("classes"))
			.findFirst()
			.orElse(target.resolve("classes"));
		if (!Files.isDirectory(classes)) {
			throw new IllegalStateException("%s is not compiled: run 'mvn verify' at the top".formatted(module));
		}
		return classes;
	}

	/** Returns the Java files below a directory in every module. */
	static List<Path> sources(String directory) {
		return modules().stream()
			.map((module) -> module.resolve(directory))
			.filter(Files::isDirectory)
			.flatMap((folder) -> javaFilesBelow(folder).stream())
			.toList();
	}

	static List<Path> javaFilesBelow(Path folder) {
		try (Stream<Path> files = Files.walk(folder)) {
			return files.filter((file) -> file.toString().endsWith(".java")).sorted().toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
