package io.omnipaxos.released;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;

/** Loads some classes from the jars of the previous release, and others as usual. */
public class PreviousRelease extends URLClassLoader {

	static final String VARIABLE = "PREVIOUS_RELEASE";

	private final Pattern own;

	/**
	 * Creates one that can also load classes of these tests, to use those of the release.
	 * @param own expression for the names of the classes, after {@code io.omnipaxos.}
	 */
	PreviousRelease(String own) throws IOException {
		super(places(), PreviousRelease.class.getClassLoader());
		this.own = Pattern.compile("io\\.omnipaxos\\.(%s).*".formatted(own));
	}

	/** Returns the jar of its sample, whose manifest names its modules and libraries. */
	public static Path sample() {
		Path jar = Path.of(Objects.requireNonNull(System.getenv(VARIABLE), VARIABLE));
		assertThat(jar).as(VARIABLE).isRegularFile();
		return jar;
	}

	private static URL[] places() throws IOException {
		return new URL[] { sample().toUri().toURL(),
				PreviousRelease.class.getProtectionDomain().getCodeSource().getLocation() };
	}

	/** Calls the only public constructor of a class, as this loader has it. */
	Object create(Class<?> type, Object... arguments) {
		try {
			return loadClass(type.getName()).getConstructors()[0].newInstance(arguments);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("The previous release does not start", ex);
		}
	}

	@Override
	protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
		if (!this.own.matcher(name).matches()) {
			return super.loadClass(name, resolve);
		}
		Class<?> loaded = findLoadedClass(name);
		return (loaded != null) ? loaded : findClass(name);
	}

}
