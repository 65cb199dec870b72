package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.databind.json.JsonMapper;

/**
 * Executes a container file on this machine, with a directory as the file system of each
 * stage. The base image is this machine with the JDK of the tests.
 */
final class ContainerImage {

	private static final Pattern COMMENT = Pattern.compile("(?m)^#.*\n");

	private static final Pattern LINE_GOES_ON = Pattern.compile("\\\\\n *");

	/** Directories that each stage has separately. */
	private static final Pattern INSIDE = Pattern.compile("(?<![^ =])(?=/(app|tmp)\\b)");

	/** Java before 25 has no such cache, but supports the rest. */
	private static final String PASSED_OVER = "-XX:+IgnoreUnrecognizedVMOptions";

	/** Images are built on machines of any size. */
	private static final String LARGE_MACHINE = "-XX:MaxRAM=256g";

	/** Fails to start without the cache of classes. */
	private static final String CACHE_NEEDED = "-XX:AOTMode=on";

	private final Path context;

	private final Path directory;

	private final Map<String, Path> stages = new HashMap<>();

	private Path root;

	private Path workingDirectory;

	private List<String> entryPoint = List.of();

	private ContainerImage(Path context, Path directory) {
		this.context = context;
		this.directory = directory;
		this.root = directory;
		this.workingDirectory = directory;
	}

	/**
	 * Creates the image of a container file.
	 * @param file container file
	 * @param context directory from which it copies
	 * @param directory empty directory
	 */
	static ContainerImage of(Path file, Path context, Path directory) throws IOException {
		ContainerImage image = new ContainerImage(context, directory);
		String text = LINE_GOES_ON.matcher(COMMENT.matcher(Files.readString(file)).replaceAll("")).replaceAll("");
		for (String line : text.lines().filter((some) -> !some.isBlank()).toList()) {
			image.carryOut(line.substring(0, line.indexOf(' ')), line.substring(line.indexOf(' ') + 1));
		}
		return image;
	}

	private void carryOut(String instruction, String arguments) throws IOException {
		switch (instruction) {
			case "FROM" -> beginStage(arguments.split(" AS "));
			case "WORKDIR" -> this.workingDirectory = Files.createDirectories(Path.of(inside(arguments)));
			case "COPY" -> copy(List.of(arguments.split(" ")));
			case "RUN" -> run(inside(arguments));
			case "ENTRYPOINT" -> this.entryPoint = List.of(JsonMapper.shared().readValue(arguments, String[].class));
			case "USER" -> {
				// The user who runs the tests.
			}
			default -> throw new IllegalArgumentException("Not known here: " + instruction);
		}
	}

	private void beginStage(String[] baseAndName) throws IOException {
		this.root = Files.createDirectories(this.directory.resolve("stage-" + this.stages.size()));
		this.stages.put((baseAndName.length > 1) ? baseAndName[1] : "", this.root);
	}

	private String inside(String text) {
		return INSIDE.matcher(text).replaceAll(Matcher.quoteReplacement(this.root.toString()));
	}

	private void copy(List<String> arguments) throws IOException {
		boolean fromStage = arguments.size() == 3;
		Path source = fromStage
				? Path.of(this.stages.get(arguments.get(0).substring("--from=".length())) + arguments.get(1))
				: this.context.resolve(arguments.get(0));
		Path target = this.workingDirectory.resolve(inside(arguments.get(arguments.size() - 1))).normalize();
		boolean intoDirectory = !Files.isDirectory(source) && Files.isDirectory(target);
		Path copy = intoDirectory ? target.resolve(source.getFileName()) : target;
		try (Stream<Path> files = Files.walk(source)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				Path copied = copy.resolve(source.relativize(file));
				Files.createDirectories(copied.getParent());
				// COPY keeps the time of a file, which the cache of classes checks.
				Files.copy(file, copied, StandardCopyOption.COPY_ATTRIBUTES);
			}
		}
	}

	private void run(String commands) throws IOException {
		Path output = this.directory.resolve("build.log");
		ProcessBuilder shell = new ProcessBuilder("sh", "-ec", commands).directory(this.workingDirectory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
		shell.environment().merge("PATH", System.getProperty("java.home") + "/bin", (path, java) -> java + ":" + path);
		shell.environment().put("JAVA_TOOL_OPTIONS", PASSED_OVER + " " + LARGE_MACHINE);
		try {
			int status = shell.start().waitFor();
			if (status != 0) {
				throw new IOException(
						"'%s' has ended with %d: %s".formatted(commands, status, Files.readString(output)));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException(ex);
		}
	}

	/**
	 * Returns the arguments with which its containers run {@code java}, for this machine.
	 */
	List<String> program() {
		List<String> program = new ArrayList<>(List.of(PASSED_OVER, CACHE_NEEDED));
		this.entryPoint.subList(1, this.entryPoint.size()).forEach((argument) -> program.add(inside(argument)));
		return program;
	}

}
