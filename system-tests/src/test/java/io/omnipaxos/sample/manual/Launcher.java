package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

import org.springframework.util.FileSystemUtils;

/** Puts {@code run-cluster} into a directory that stands for a clone of the project. */
final class Launcher {

	private static final String SOURCES = "playground/src/main/java/io/omnipaxos/playground/launcher";

	private Launcher() {
	}

	static void install(Path directory) throws IOException {
		for (String file : List.of("run-cluster", "run-cluster.cmd", ".gitattributes")) {
			Files.copy(Manual.ROOT.resolve(file), directory.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
		}
		FileSystemUtils.copyRecursively(Manual.ROOT.resolve(SOURCES), directory.resolve(SOURCES));
	}

	/**
	 * Adds the sample of this build, as if the launcher had built it.
	 * @return the executable jar
	 */
	static Path installWithSample(Path directory) throws IOException {
		install(directory);
		Path target = Files.createDirectories(directory.resolve("sample-kv-app/target"));
		Files.createFile(target.resolve("run-cluster.built"));
		return Files.createLink(target.resolve("sample-kv-app.jar"), Path.of(System.getProperty("sample.jar", "")));
	}

}
