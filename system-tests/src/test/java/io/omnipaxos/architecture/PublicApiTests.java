package io.omnipaxos.architecture;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A program that was compiled against a release runs with every later one. The released
 * API is in the file {@code api.txt} of each published module. With
 * {@code -Dapi.rewrite=true}, the present API is added to it, which is done for a
 * release.
 */
@Tag("full")
class PublicApiTests {

	/** In the order of their dependencies: a type may only move to an earlier one. */
	private static final List<String> PUBLISHED = List.of("omnipaxos-core", "omnipaxos-test", "omnipaxos-storage",
			"omnipaxos-log", "omnipaxos-node", "omnipaxos-work", "omnipaxos-kotlin", "omnipaxos-simulation",
			"omnipaxos-http", "omnipaxos-spring", "omnipaxos-spring-boot-autoconfigure", "omnipaxos-spring-boot-test",
			"omnipaxos-spring-boot-starter-cache", "omnipaxos-spring-boot-starter-messaging",
			"omnipaxos-spring-boot-starter-bucket4j", "omnipaxos-spring-boot-starter-session");

	/** Public for the neighbouring packages. */
	private static final List<String> INTERNAL = List.of(".internal.", "io.omnipaxos.test.chaos.",
			"io.omnipaxos.test.connectivity.", "io.omnipaxos.test.scenario.",
			"io.omnipaxos.storage.jdbc.JdbcSharedStorage");

	private static final Map<String, PublicApi> TODAY = new TreeMap<>();

	static List<String> published() {
		return PUBLISHED;
	}

	@ParameterizedTest
	@MethodSource("published")
	void whatIsReleasedStays(String module) throws IOException {
		Path file = Project.module(module).resolve("api.txt");
		PublicApi released = PublicApi.parse(Files.readString(file));
		if (Boolean.getBoolean("api.rewrite")) {
			Files.writeString(file, released.and(today(module)).toString());
			return;
		}
		PublicApi known = PUBLISHED.subList(0, PUBLISHED.indexOf(module) + 1)
			.stream()
			.map(PublicApiTests::today)
			.reduce(new PublicApi(Map.of()), PublicApi::and);

		assertThat(known.breaksOf(released)).isEmpty();
	}

	@Test
	void whatBreaksAProgramIsSeen() {
		PublicApi released = PublicApi.parse("""
				public class io.omnipaxos.architecture.Shown implements java.lang.AutoCloseable
					public io.omnipaxos.architecture.Shown(int);
					protected final void close();
				public interface io.omnipaxos.architecture.PublicApiTests$Asked
					public abstract int first();
				""");

		assertThat(PublicApi.parse("""
				public final class io.omnipaxos.architecture.Shown
					public io.omnipaxos.architecture.Shown(int, int);
					public void close();
				public interface io.omnipaxos.architecture.PublicApiTests$Asked
					public default int first();
					public abstract int second();
				""").breaksOf(released)).containsExactlyInAnyOrder(
				"io.omnipaxos.architecture.Shown is no java.lang.AutoCloseable any more",
				"io.omnipaxos.architecture.Shown has become final",
				"io.omnipaxos.architecture.Shown lacks: public io.omnipaxos.architecture.Shown(int);",
				"io.omnipaxos.architecture.PublicApiTests$Asked demands of those who implement it: "
						+ "public abstract int second();");
		assertThat(PublicApi.parse("").breaksOf(released)).contains("io.omnipaxos.architecture.Shown is gone");
		assertThat(released.breaksOf(released)).isEmpty();
	}

	/** A record pattern names every component, so it breaks even if all methods stay. */
	@Test
	void aNewComponentOfARecordIsSeen() {
		PublicApi released = PublicApi.parse("""
				public final class io.omnipaxos.architecture.Grown extends java.lang.Record
					components (long index)
					public long index();
				""");

		assertThat(
				PublicApi.of(System.getProperty("java.class.path"), List.of(Grown.class.getName())).breaksOf(released))
			.containsExactly("%s lacks: components (long index)".formatted(Grown.class.getName()));
	}

	private static PublicApi today(String module) {
		return TODAY.computeIfAbsent(module, PublicApiTests::read);
	}

	private static PublicApi read(String module) {
		Path classes = Project.compiled(module);
		try (Stream<Path> files = Files.walk(classes)) {
			List<String> names = new ArrayList<>(files.map((file) -> classes.relativize(file).toString())
				.filter((file) -> file.endsWith(".class") && !file.endsWith("-info.class"))
				.map((file) -> file.replace(".class", "").replace(File.separatorChar, '.'))
				.filter((name) -> INTERNAL.stream().noneMatch(name::contains))
				.toList());
			return PublicApi.of(classes.toString(), names);
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Represents types that users implement. */
	interface Asked {

	}

}
