package io.omnipaxos.work.internal.method;

import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.security.CodeSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.jar.JarFile;
import java.util.zip.CRC32;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells one release of an application from another. */
final class Release {

	private static final Logger logger = LoggerFactory.getLogger(Release.class);

	private static final Map<ClassLoader, Long> CHECKSUMS = Collections.synchronizedMap(new WeakHashMap<>());

	private Release() {
	}

	/**
	 * Returns the checksum of all classes on the class path of one, because a method may
	 * call steps in any of them. It is zero if they are not known.
	 */
	static long of(Class<?> type) {
		CodeSource source = type.getProtectionDomain().getCodeSource();
		if (source == null || source.getLocation() == null) {
			return 0;
		}
		return CHECKSUMS.computeIfAbsent(type.getClassLoader(), (loader) -> checksum(source.getLocation(), loader));
	}

	private static long checksum(URL own, ClassLoader loader) {
		Set<String> roots = new HashSet<>(Set.of(root(own)));
		try {
			for (String name : List.of("", JarFile.MANIFEST_NAME)) {
				Collections.list(loader.getResources(name)).forEach((place) -> roots.add(root(place)));
			}
			long sum = 0;
			for (String root : roots) {
				URL place = new URI(root).toURL();
				sum += "file".equals(place.getProtocol()) ? ofDirectory(new File(place.toURI()), "") : ofJar(place);
			}
			return sum;
		}
		catch (IOException | URISyntaxException | IllegalArgumentException ex) {
			logger.debug("The classes next to {} are not known", own, ex);
			return 0;
		}
	}

	/** Returns the directory or JAR file of a place, which is found in several ways. */
	private static String root(URL place) {
		String text = place.toString();
		if (text.endsWith(JarFile.MANIFEST_NAME)) {
			return text.substring(0, text.length() - JarFile.MANIFEST_NAME.length());
		}
		return text.endsWith("/") ? text : "jar:" + text + "!/";
	}

	/**
	 * It may have more than packages: all files of a user, or some that can't be read.
	 */
	private static long ofDirectory(File directory, String name) throws IOException {
		long sum = 0;
		for (File file : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
			String path = name + "/" + file.getName();
			if (path.endsWith(".class")) {
				CRC32 content = new CRC32();
				content.update(Files.readAllBytes(file.toPath()));
				sum += of(path, content.getValue());
			}
			else if (path.chars().skip(name.length() + 1).allMatch(Character::isJavaIdentifierPart)
					&& !Files.isSymbolicLink(file.toPath())) {
				sum += ofDirectory(file, path);
			}
		}
		return sum;
	}

	/** A JAR file has the checksum of each class. */
	private static long ofJar(URL root) throws IOException {
		if (!(root.openConnection() instanceof JarURLConnection connection)) {
			return 0;
		}
		connection.setUseCaches(false);
		try (JarFile jar = connection.getJarFile()) {
			return jar.stream()
				.filter((entry) -> entry.getName().endsWith(".class"))
				.mapToLong((entry) -> of(entry.getName(), entry.getCrc()))
				.sum();
		}
	}

	private static long of(String name, long content) {
		return (name + content).hashCode();
	}

}
