package io.omnipaxos.autoconfigure.internal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells the process for which a container was started from one that a person or a build
 * has started in it, as in a development container.
 */
final class ContainerProcess {

	private static final long INIT = 1;

	/**
	 * Programs that only start another. Without an operand, a shell belongs to a person.
	 */
	private static final Pattern LAUNCHER = Pattern.compile("(\\S*/)?((sh|bash|dash|ash|zsh|busybox|su|sudo|runuser"
			+ "|tini(-static)?|(docker-|podman-|dumb-)?init|catatonit)( -\\S+)* [^-].*)", Pattern.DOTALL);

	/** Programs that start services, some of them through an interpreter. */
	private static final Pattern SUPERVISOR = Pattern.compile("((\\S*/)?(python|ruby|node)[\\d.]*( -\\S+)* )?(\\S*/)?"
			+ "(supervisord|s6-[a-z-]+|runit(-init)?|runsv(dir)?|my_init|svscan(boot)?|supervise(-daemon)?|monit|circusd"
			+ "|honcho|foreman|pm2(-runtime)?|multirun|horust|dinit|pebble)( .*)?", Pattern.DOTALL);

	private ContainerProcess() {
	}

	/** Returns whether a container was started for a process. */
	static boolean isMain(ProcessHandle process) {
		if (process.pid() == INIT) {
			return true;
		}
		if (Stream.of("/.dockerenv", "/run/.containerenv").map(Path::of).noneMatch(Files::exists)) {
			return false;
		}
		List<ProcessHandle> ancestors = Stream
			.iterate(process.parent(), Optional::isPresent, (child) -> child.flatMap(ProcessHandle::parent))
			.flatMap(Optional::stream)
			.toList();
		// What is executed in a running container does not descend from its first
		// process.
		return !ancestors.isEmpty() && ancestors.get(ancestors.size() - 1).pid() == INIT
				&& onlyLaunch(ancestors.stream().map((parent) -> parent.info().commandLine().orElse("")).toList());
	}

	/**
	 * Returns whether processes only exist to start their descendant.
	 * @param commandLines those of its ancestors, up to the first process. If that is its
	 * parent, it may be any program with arguments
	 */
	static boolean onlyLaunch(List<String> commandLines) {
		return (commandLines.size() == 1 && commandLines.get(0).strip().contains(" ")) || commandLines.stream()
			.allMatch((line) -> LAUNCHER.matcher(line).matches() || SUPERVISOR.matcher(line).matches());
	}

}
