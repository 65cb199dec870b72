package io.omnipaxos.simulation.internal.disk;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.spi.FileSystemProvider;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/** Implements the operations of {@link java.nio.file.Files} for a simulated disk. */
final class DiskProvider extends FileSystemProvider {

	private final SimulatedDisk disk;

	private final FileStore room;

	DiskProvider(SimulatedDisk disk) {
		this.disk = disk;
		this.room = new DiskRoom(disk);
	}

	private @Nullable Object find(Path path) {
		Object found = this.disk.root();
		for (Path name : DiskPath.of(path).toAbsolutePath().normalize()) {
			if (!(found instanceof Directory directory)) {
				return null;
			}
			found = directory.entries().get(name.toString());
		}
		return found;
	}

	private Object get(Path path) throws IOException {
		this.disk.use("look", DiskPath.of(path));
		Object found = find(path);
		if (found == null) {
			throw new NoSuchFileException(path.toString());
		}
		return found;
	}

	private Directory parentOf(Path path) throws IOException {
		Path parent = path.toAbsolutePath().normalize().getParent();
		if (parent != null && get(parent) instanceof Directory directory) {
			return directory;
		}
		throw new NoSuchFileException(String.valueOf(parent));
	}

	private void willChange(Directory directory) {
		this.disk.willChange(true);
		directory.willChange();
	}

	private static String nameOf(Path path) {
		return String.valueOf(path.getFileName());
	}

	@Override
	public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
			throws IOException {
		if (options.stream().anyMatch((option) -> !(option instanceof StandardOpenOption))) {
			throw new UnsupportedOperationException("Simulated disks know no " + options);
		}
		DiskPath own = DiskPath.of(path);
		Object found = find(path);
		if (found == null) {
			if (!options.contains(StandardOpenOption.CREATE) && !options.contains(StandardOpenOption.CREATE_NEW)) {
				throw new NoSuchFileException(path.toString());
			}
			Directory parent = parentOf(path);
			found = new FileContent();
			DiskChannel channel = this.disk.open(own, found);
			willChange(parent);
			parent.entries().put(nameOf(path), found);
			return channel;
		}
		if (options.contains(StandardOpenOption.CREATE_NEW)) {
			throw new FileAlreadyExistsException(path.toString());
		}
		DiskChannel channel = this.disk.open(own, found);
		if (options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
			channel.truncate(0);
		}
		return channel;
	}

	@Override
	public SeekableByteChannel newByteChannel(Path path, Set<? extends OpenOption> options,
			FileAttribute<?>... attributes) throws IOException {
		return newFileChannel(path, options, attributes);
	}

	@Override
	public DirectoryStream<Path> newDirectoryStream(Path path, DirectoryStream.Filter<? super Path> filter)
			throws IOException {
		if (!(get(path) instanceof Directory directory)) {
			throw new NoSuchFileException(path.toString());
		}
		List<Path> found = directory.entries().keySet().stream().map(path::resolve).toList();
		return new DirectoryStream<>() {

			@Override
			public Iterator<Path> iterator() {
				return found.iterator();
			}

			@Override
			public void close() {
				// There is nothing to close.
			}

		};
	}

	@Override
	public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
		if (find(path) != null) {
			throw new FileAlreadyExistsException(path.toString());
		}
		Directory parent = parentOf(path);
		willChange(parent);
		parent.entries().put(nameOf(path), new Directory());
	}

	@Override
	public void delete(Path path) throws IOException {
		if (get(path) instanceof Directory directory && !directory.entries().isEmpty()) {
			throw new DirectoryNotEmptyException(path.toString());
		}
		Directory parent = parentOf(path);
		willChange(parent);
		parent.entries().remove(nameOf(path));
	}

	/**
	 * A move to another directory is atomic as in a journaling file system. Directories
	 * lose their changes separately here, so it is also durable at once.
	 */
	@Override
	public void move(Path from, Path to, CopyOption... options) throws IOException {
		Object moved = get(from);
		Directory parent = parentOf(from);
		Directory target = parentOf(to);
		willChange(parent);
		parent.entries().remove(nameOf(from));
		target.entries().put(nameOf(to), moved);
		if (parent != target) {
			parent.sync();
			target.sync();
		}
	}

	@Override
	public void copy(Path from, Path to, CopyOption... options) {
		throw new UnsupportedOperationException();
	}

	@Override
	public boolean isSameFile(Path one, Path other) {
		return find(one) == find(other);
	}

	@Override
	public boolean isHidden(Path path) {
		return false;
	}

	@Override
	public void checkAccess(Path path, AccessMode... modes) throws IOException {
		get(path);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
			throws IOException {
		return (A) new Attributes(get(path));
	}

	@Override
	public <V extends FileAttributeView> @Nullable V getFileAttributeView(Path path, Class<V> type,
			LinkOption... options) {
		return null;
	}

	@Override
	public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) {
		throw new UnsupportedOperationException();
	}

	@Override
	public void setAttribute(Path path, String attribute, Object value, LinkOption... options) {
		throw new UnsupportedOperationException();
	}

	@Override
	public FileStore getFileStore(Path path) {
		return this.room;
	}

	@Override
	public String getScheme() {
		return "simulated";
	}

	@Override
	public FileSystem newFileSystem(URI uri, Map<String, ?> settings) {
		throw new UnsupportedOperationException();
	}

	@Override
	public FileSystem getFileSystem(URI uri) {
		return this.disk;
	}

	@Override
	public Path getPath(URI uri) {
		return this.disk.getPath(uri.getSchemeSpecificPart());
	}

	private record Attributes(Object file) implements BasicFileAttributes {

		@Override
		public FileTime lastModifiedTime() {
			return FileTime.fromMillis(0);
		}

		@Override
		public FileTime lastAccessTime() {
			return lastModifiedTime();
		}

		@Override
		public FileTime creationTime() {
			return lastModifiedTime();
		}

		@Override
		public boolean isRegularFile() {
			return this.file instanceof FileContent;
		}

		@Override
		public boolean isDirectory() {
			return this.file instanceof Directory;
		}

		@Override
		public boolean isSymbolicLink() {
			return false;
		}

		@Override
		public boolean isOther() {
			return false;
		}

		@Override
		public long size() {
			return (this.file instanceof FileContent content) ? content.size() : 0;
		}

		@Override
		public Object fileKey() {
			return this.file;
		}

	}

}
