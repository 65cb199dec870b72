package io.omnipaxos.simulation.internal.disk;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;

import org.jspecify.annotations.Nullable;

/** A path on a simulated disk. Operations on names are delegated to a real path. */
record DiskPath(SimulatedDisk disk, Path names) implements Path {

	static DiskPath of(Path path) {
		if (path instanceof DiskPath own) {
			return own;
		}
		throw new ProviderMismatchException("Not on a simulated disk: " + path);
	}

	private DiskPath with(Path other) {
		return new DiskPath(this.disk, other);
	}

	private @Nullable Path withNullable(@Nullable Path other) {
		return (other != null) ? with(other) : null;
	}

	@Override
	public FileSystem getFileSystem() {
		return this.disk;
	}

	@Override
	public boolean isAbsolute() {
		return this.names.isAbsolute();
	}

	@Override
	public @Nullable Path getRoot() {
		return withNullable(this.names.getRoot());
	}

	@Override
	public @Nullable Path getFileName() {
		return withNullable(this.names.getFileName());
	}

	@Override
	public @Nullable Path getParent() {
		return withNullable(this.names.getParent());
	}

	@Override
	public int getNameCount() {
		return this.names.getNameCount();
	}

	@Override
	public Path getName(int index) {
		return with(this.names.getName(index));
	}

	@Override
	public Path subpath(int from, int to) {
		return with(this.names.subpath(from, to));
	}

	@Override
	public boolean startsWith(Path other) {
		return other instanceof DiskPath own && own.disk == this.disk && this.names.startsWith(own.names);
	}

	@Override
	public boolean endsWith(Path other) {
		return other instanceof DiskPath own && own.disk == this.disk && this.names.endsWith(own.names);
	}

	@Override
	public Path normalize() {
		return with(this.names.normalize());
	}

	@Override
	public Path resolve(Path other) {
		return with(this.names.resolve(of(other).names));
	}

	@Override
	public Path relativize(Path other) {
		return with(this.names.relativize(of(other).names));
	}

	@Override
	public URI toUri() {
		return URI.create(this.disk.provider().getScheme() + ":" + this.names);
	}

	@Override
	public Path toAbsolutePath() {
		return with(this.disk.mount().getRoot().resolve(this.names));
	}

	/** Returns a path that is unique among all simulated disks and their processes. */
	@Override
	public Path toRealPath(LinkOption... options) throws IOException {
		return with(this.disk.mount().resolve("." + toAbsolutePath().normalize()).normalize());
	}

	@Override
	public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
		throw new UnsupportedOperationException();
	}

	@Override
	public int compareTo(Path other) {
		return this.names.compareTo(of(other).names);
	}

	@Override
	public String toString() {
		return this.names.toString();
	}

}
