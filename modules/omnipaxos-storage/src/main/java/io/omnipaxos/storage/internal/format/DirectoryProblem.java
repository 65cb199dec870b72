package io.omnipaxos.storage.internal.format;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Explains why a directory can't be used.
 */
public final class DirectoryProblem {

	private DirectoryProblem() {
	}

	/**
	 * Returns the reason as the end of a message that names the directory.
	 * @param directory the directory, which need not exist
	 * @param cause exception that occurred when it was used
	 */
	public static String of(Path directory, Exception cause) {
		Path place = directory.toAbsolutePath();
		while (place.getParent() != null && !Files.exists(place, LinkOption.NOFOLLOW_LINKS)) {
			place = place.getParent();
		}
		if (Files.notExists(place)) {
			return "%s is a broken link".formatted(place);
		}
		if (Files.exists(place) && !Files.isDirectory(place)) {
			return "%s is a file, not a directory".formatted(place);
		}
		// A failing disk is not writable either, so the exception is the better reason.
		boolean forbidden = (cause instanceof FileSystemException) ? cause instanceof AccessDeniedException
				: !Files.isWritable(place);
		if (forbidden) {
			return "this process may not write to %s".formatted(place);
		}
		// The messages of the subclasses only name the file.
		return (cause.getClass() == IOException.class) ? String.valueOf(cause.getMessage()) : cause.toString();
	}

}
