package io.omnipaxos.simulation.internal.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

import org.jspecify.annotations.Nullable;

/**
 * Content of a file: the present bytes, and those that would remain after a power
 * failure.
 */
final class FileContent {

	/** Unit that a disk writes atomically. */
	private static final int SECTOR = 512;

	private static final byte[] ZEROS = new byte[SECTOR];

	/** Sectors with other bytes than zeros. */
	private final Map<Long, byte[]> sectors = new HashMap<>();

	/** Content of changed sectors at the last sync. */
	private final Map<Long, byte[]> synced = new HashMap<>();

	private long size;

	private long syncedSize;

	long size() {
		return this.size;
	}

	/** Returns the size of the file on the disk. */
	long room() {
		return (this.size + SECTOR - 1) / SECTOR * SECTOR;
	}

	int read(ByteBuffer into, long position) {
		if (position >= this.size) {
			return -1;
		}
		int length = (int) Math.min(into.remaining(), this.size - position);
		int left = length;
		for (long at = position; left > 0;) {
			int offset = (int) (at % SECTOR);
			int part = Math.min(left, SECTOR - offset);
			into.put(sector(at / SECTOR), offset, part);
			at += part;
			left -= part;
		}
		return length;
	}

	int write(ByteBuffer from, long position) {
		int length = from.remaining();
		for (long at = position; from.hasRemaining();) {
			int offset = (int) (at % SECTOR);
			int part = Math.min(from.remaining(), SECTOR - offset);
			byte[] changed = sector(at / SECTOR).clone();
			from.get(changed, offset, part);
			put(at / SECTOR, changed);
			at += part;
		}
		this.size = Math.max(this.size, position + length);
		return length;
	}

	void truncate(long length) {
		if (length < this.size) {
			for (long sector = length / SECTOR; sector * SECTOR < this.size; sector++) {
				byte[] changed = sector(sector).clone();
				Arrays.fill(changed, (int) Math.max(0, length - sector * SECTOR), SECTOR, (byte) 0);
				put(sector, changed);
			}
			this.size = length;
		}
	}

	private byte[] sector(long number) {
		return this.sectors.getOrDefault(number, ZEROS);
	}

	private void put(long number, byte[] content) {
		byte[] before = sector(number);
		if (!Arrays.equals(before, content)) {
			this.synced.putIfAbsent(number, before);
			restore(number, content);
		}
	}

	private void restore(long number, byte @Nullable [] content) {
		if (content == null || Arrays.equals(content, ZEROS)) {
			this.sectors.remove(number);
		}
		else {
			this.sectors.put(number, content);
		}
	}

	void sync() {
		this.synced.clear();
		this.syncedSize = this.size;
	}

	/** Reverts a random subset of the sectors that were not synced. */
	void losePower(SplittableRandom random) {
		this.synced.keySet().stream().sorted().filter((sector) -> random.nextBoolean()).toList().forEach((sector) -> {
			restore(sector, this.synced.get(sector));
		});
		if (this.size != this.syncedSize && random.nextBoolean()) {
			long now = this.size;
			this.size = Math.max(now, this.syncedSize);
			truncate(this.syncedSize);
			this.size = this.syncedSize;
		}
		sync();
	}

}
