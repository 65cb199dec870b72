package io.omnipaxos.work.internal.method;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;

import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Step;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** A class path with a directory that has a manifest, as some build tools write it. */
class ReleaseTests {

	@TempDir
	private Path directory;

	@Test
	void isTheSameWhicheverClassIsAskedFirst() throws Exception {
		Path one = copy("one", Step.class);
		Path other = copy("other", Values.class);

		long first = release(Step.class, one, other);

		assertThat(first).isNotZero()
			.isEqualTo(release(Values.class, one, other))
			.isNotEqualTo(release(Step.class, one));
	}

	@Test
	void hasNoClassesOfDirectoriesThatAreNoPackages() throws Exception {
		Path root = copy("one", Step.class);
		long release = release(Step.class, root);
		copy("one/lost+found", Values.class);
		assertThat(release(Step.class, root)).isEqualTo(release);
	}

	private Path copy(String name, Class<?> type) throws IOException {
		Path root = this.directory.resolve(name);
		Path file = root.resolve(type.getName().replace('.', '/') + ".class");
		Files.createDirectories(file.getParent());
		try (InputStream content = type.getResourceAsStream(type.getSimpleName() + ".class")) {
			Files.copy(content, file);
		}
		Files.createDirectories(root.resolve(JarFile.MANIFEST_NAME).getParent());
		Files.writeString(root.resolve(JarFile.MANIFEST_NAME), "Manifest-Version: 1.0\n");
		return root;
	}

	private static long release(Class<?> type, Path... roots) throws Exception {
		URL[] places = new URL[roots.length];
		for (int i = 0; i < roots.length; i++) {
			places[i] = roots[i].toUri().toURL();
		}
		try (URLClassLoader loader = new URLClassLoader(places, ClassLoader.getPlatformClassLoader())) {
			return Release.of(loader.loadClass(type.getName()));
		}
	}

}
