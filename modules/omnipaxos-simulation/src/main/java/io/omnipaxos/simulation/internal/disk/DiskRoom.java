package io.omnipaxos.simulation.internal.disk;

import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;

import org.jspecify.annotations.Nullable;

/** Reports the free space of a simulated disk. */
final class DiskRoom extends FileStore {

	private final SimulatedDisk disk;

	DiskRoom(SimulatedDisk disk) {
		this.disk = disk;
	}

	@Override
	public String name() {
		return "simulated";
	}

	@Override
	public String type() {
		return "simulated";
	}

	@Override
	public boolean isReadOnly() {
		return false;
	}

	@Override
	public long getTotalSpace() {
		return this.disk.capacity();
	}

	@Override
	public long getUsableSpace() {
		return this.disk.left();
	}

	@Override
	public long getUnallocatedSpace() {
		return this.disk.left();
	}

	@Override
	public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
		return false;
	}

	@Override
	public boolean supportsFileAttributeView(String name) {
		return false;
	}

	@Override
	public <V extends FileStoreAttributeView> @Nullable V getFileStoreAttributeView(Class<V> type) {
		return null;
	}

	@Override
	public Object getAttribute(String attribute) {
		throw new UnsupportedOperationException();
	}

}
