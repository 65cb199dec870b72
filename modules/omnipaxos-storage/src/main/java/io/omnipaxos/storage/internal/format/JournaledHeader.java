package io.omnipaxos.storage.internal.format;

/**
 * A stored header, which names the journal that may have later writes.
 *
 * @param header state of the log without those writes
 * @param generation generation of the journal, or {@link #NO_JOURNAL}
 */
public record JournaledHeader(LogHeader header, long generation) {

	/**
	 * Says that the header is the latest. It is then stored as a plain {@link LogHeader}.
	 */
	public static final long NO_JOURNAL = 0;

	/**
	 * A version of {@link LogHeader} that is refused by releases which would ignore the
	 * journal.
	 */
	private static final int VERSION = 4;

	/** Returns the binary format, with the parameters of {@link LogHeader#toBytes}. */
	public byte[] toBytes(int logId, String name) {
		byte[] plain = this.header.toBytes(logId, name);
		if (this.generation == NO_JOURNAL) {
			return plain;
		}
		ByteWriter out = new ByteWriter(1 + ByteWriter.lengthOf(this.generation) + plain.length);
		out.writeByte(VERSION);
		out.writeLong(this.generation);
		out.writeBytes(plain);
		return out.finish(0);
	}

	/**
	 * Returns whether a stored header names a journal. A damaged one causes no error
	 * here.
	 */
	public static boolean namesJournal(byte[] bytes) {
		return bytes.length > Checksum.BYTES && bytes[Checksum.BYTES] == VERSION;
	}

	/** Reads a header, with the parameters and errors of {@link LogHeader#of}. */
	public static JournaledHeader of(int logId, String name, byte[] bytes) {
		if (!namesJournal(bytes)) {
			return new JournaledHeader(LogHeader.of(logId, name, bytes), NO_JOURNAL);
		}
		ByteReader in = new ByteReader(bytes, 0, "state");
		in.skip(1);
		long generation = in.readLong();
		return new JournaledHeader(LogHeader.of(logId, name, in.rest()), generation);
	}

}
