package io.omnipaxos.simulation.internal.jvm;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;

import net.bytebuddy.agent.ByteBuddyAgent;

/** Redirects the classes of this process, once and permanently. */
public final class Installation {

	private static final String SURROUNDINGS = "io/omnipaxos/simulation/internal/jvm/Surroundings";

	static {
		install();
	}

	private Installation() {
	}

	/**
	 * Ensures that all classes are redirected.
	 * @throws IllegalStateException if this JDK does not support simulations
	 */
	public static void ensure() {
		// This was done when the class was initialised.
	}

	private static void install() {
		Instrumentation jvm = ByteBuddyAgent.install();
		try {
			jvm.appendToBootstrapClassLoaderSearch(new JarFile(jarOfSurroundings().toFile()));
			if (Surroundings.class.getClassLoader() != null) {
				throw new IllegalStateException("Surroundings were used before they were installed");
			}
			Module own = Installation.class.getModule();
			jvm.redefineModule(Object.class.getModule(), Set.of(), Map.of(), Map.of("java.lang", Set.of(own)), Set.of(),
					Map.of());
			Redirection redirection = new Redirection();
			jvm.addTransformer(redirection, true);
			jvm.retransformClasses(Arrays.stream(jvm.getAllLoadedClasses())
				.filter((type) -> jvm.isModifiableClass(type) && !type.isHidden()
						&& Redirection.concerns(type.getClassLoader(), type.getName().replace('.', '/')))
				.toArray(Class<?>[]::new));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (UnmodifiableClassException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Returns a jar with the class, because the class loader of the JDK only reads jars.
	 */
	private static Path jarOfSurroundings() throws IOException {
		Path jar = Files.createTempFile("surroundings", ".jar");
		jar.toFile().deleteOnExit();
		try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
			for (String name : List.of(SURROUNDINGS, SURROUNDINGS + "$SimulatedSecureRandom")) {
				out.putNextEntry(new JarEntry(name + ".class"));
				try (InputStream in = Installation.class.getResourceAsStream("/" + name + ".class")) {
					in.transferTo(out);
				}
			}
		}
		return jar;
	}

}
