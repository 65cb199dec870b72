package io.omnipaxos.autoconfigure.internal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.env.Environment;

/**
 * What tells the instances of one application from those of another.
 *
 * @param cluster name of their cluster
 * @param folder name of their directory
 * @param origin where that comes from
 */
public record ApplicationName(String cluster, String folder, Origin origin) {

	/** Where the instances on one machine have a directory for each application. */
	public static final Path DIRECTORIES = Path.of("data", "omnipaxos");

	private static final Pattern VALID = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,63}");

	/**
	 * Returns the name of the cluster that is set, or that of the application. An
	 * application without one is told from others by its package.
	 * @param usual value of {@code omnipaxos.cluster.name}, which may be its default
	 */
	public static ApplicationName of(String usual, Environment environment, BeanFactory beans) {
		String name = environment.containsProperty("omnipaxos.cluster.name") ? usual
				: valid(environment.getProperty("spring.application.name", ""));
		List<String> packages = AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of();
		String folder = packages.isEmpty() ? usual : packages.get(0);
		if (name.isEmpty() || name.equals(folder)) {
			return new ApplicationName(name.isEmpty() ? usual : name, folder, Origin.PACKAGE);
		}
		return new ApplicationName(name, name, Origin.NAME);
	}

	/** Returns a name that a cluster and a directory can have, or an empty one. */
	private static String valid(String name) {
		if (VALID.matcher(name).matches()) {
			return name;
		}
		String readable = name.replaceAll("[^A-Za-z0-9]+", "-").replaceAll("^-|-$", "");
		// Another name may have the same letters.
		return readable.isEmpty() ? "" : "%.50s-%08x".formatted(readable, name.hashCode());
	}

	/** Returns the folder to use if another application has the usual one. */
	public String spareFolder() {
		return this.folder + "-" + this.origin;
	}

	/** Returns the directory that the instances on this machine have, or would have. */
	public Path directory() {
		Path spare = DIRECTORIES.resolve(spareFolder());
		return Files.isDirectory(spare) ? spare : DIRECTORIES.resolve(this.folder);
	}

	/** The name of one application may be the package of another. */
	public enum Origin {

		NAME, PACKAGE;

		/** Returns the other origin. */
		public Origin other() {
			return (this == NAME) ? PACKAGE : NAME;
		}

		@Override
		public String toString() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

}
