package io.omnipaxos.node.state;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.omnipaxos.node.state.CheckedRun.Outcome;

/**
 * Applies commands in another JVM, in which everything differs that they must not use.
 */
final class OtherJvm {

	private static final int PATIENCE_SECONDS = 120;

	private OtherJvm() {
	}

	/**
	 * Returns whether another JVM can make the state: it needs its own store, if the
	 * state has one.
	 */
	static boolean canApply(StateType<?> type) {
		return type.image().isPlain() || Stream.of(type.image().store().getClass().getDeclaredConstructors())
			.anyMatch((constructor) -> constructor.getParameterCount() == 0);
	}

	static List<Outcome> apply(StateType<?> type, List<byte[]> entries) {
		try {
			Path input = Files.createTempFile("commands", ".txt");
			Path output = Files.createTempFile("results", ".txt");
			Path options = Files.createTempFile("options", ".txt");
			try {
				writeClassPath(options);
				List<String> lines = new ArrayList<>();
				lines.add(String.join(" ", type.commands().classNames()));
				lines.add(type.image().isPlain() ? "" : type.image().store().getClass().getName());
				lines.add(String.join(" ", type.commands().events().classes().stream().map(Class::getName).toList()));
				entries.forEach((entry) -> lines.add(Base64.getEncoder().encodeToString(entry)));
				Files.write(input, lines);
				run(options, input, output);
				return Files.readAllLines(output).stream().map(OtherJvm::outcome).toList();
			}
			finally {
				Files.delete(input);
				Files.delete(output);
				Files.delete(options);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Can't apply the commands in another JVM", ex);
		}
	}

	/**
	 * A class path may be longer than a command line can be: Windows allows about 200
	 * jars. The launcher reads the file in the encoding of file names.
	 */
	private static void writeClassPath(Path options) throws IOException {
		String quoted = System.getProperty("java.class.path").replace("\\", "\\\\").replace("\"", "\\\"");
		Charset fileNames = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
		Files.write(options, "-cp \"%s\"%n".formatted(quoted).getBytes(fileNames));
	}

	private static void run(Path options, Path input, Path output) throws IOException {
		// Turkish has its own rules for upper and lower case.
		Locale other = "i".toUpperCase(Locale.getDefault()).equals("I") ? Locale.forLanguageTag("tr-TR") : Locale.US;
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=0",
				"-Duser.timezone=Pacific/Chatham", "-Duser.language=" + other.getLanguage(),
				"-Duser.country=" + other.getCountry(), "@" + options, OtherJvm.class.getName(), input.toString(),
				output.toString())
			.inheritIO()
			.start();
		try {
			if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
				throw new IOException("The other JVM did not apply the commands. Its output may contain the reason");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new InterruptedIOException();
		}
		finally {
			process.destroyForcibly();
		}
	}

	/**
	 * Applies the given commands.
	 * @param arguments file with the names of the classes, the name of the store if there
	 * is one, the names of the events and the commands; and file for the results
	 */
	public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
		List<String> lines = Files.readAllLines(Path.of(arguments[0]));
		List<Class<?>> classes = classes(lines.get(0));
		List<byte[]> entries = lines.stream().skip(3).map(Base64.getDecoder()::decode).toList();
		StateType<?> type = type(classes.get(0), lines.get(1), classes.subList(1, classes.size()))
			.publishing(classes(lines.get(2)).toArray(Class<?>[]::new));
		Files.write(Path.of(arguments[1]),
				new CheckedRun<>(type, false).apply(entries).stream().map(OtherJvm::line).toList());
	}

	private static List<Class<?>> classes(String names) throws ClassNotFoundException {
		List<Class<?>> classes = new ArrayList<>();
		for (String name : names.split(" ")) {
			if (!name.isEmpty()) {
				classes.add(Class.forName(name));
			}
		}
		return classes;
	}

	private static String line(Outcome outcome) {
		return "%s %s %s".formatted(outcome.digest(), encoded(outcome.what()), encoded(outcome.text()));
	}

	private static Outcome outcome(String line) {
		String[] parts = line.split(" ", -1);
		return new Outcome(Long.parseLong(parts[0]), decoded(parts[1]), decoded(parts[2]));
	}

	/** A text may have several lines. */
	private static String encoded(String text) {
		return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
	}

	private static String decoded(String text) {
		return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
	}

	@SuppressWarnings("unchecked")
	private static <S> StateType<S> type(Class<S> state, String store, List<Class<?>> commands)
			throws ReflectiveOperationException {
		if (store.isEmpty()) {
			return StateType.of(state, commands);
		}
		Constructor<?> constructor = Class.forName(store).getDeclaredConstructor();
		constructor.setAccessible(true);
		return StateType.of(state, (StateStore<S>) constructor.newInstance(), commands);
	}

}
