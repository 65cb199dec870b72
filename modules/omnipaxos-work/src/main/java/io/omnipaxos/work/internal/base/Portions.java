package io.omnipaxos.work.internal.base;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

import io.omnipaxos.support.internal.shared.WorkflowTable;

/** Divides what is too much for one statement or one command. */
public final class Portions {

	/** Other callers wait while a portion is processed. */
	public static final long BYTES = 256 << 10;

	/** More than the name of a text, its quotes, and a number next to it. */
	private static final int OVERHEAD = 40;

	private Portions() {
	}

	/** Keeps the order. An element that exceeds the limit gets its own portion. */
	public static <T> List<List<T>> of(List<T> all, ToLongFunction<? super T> size, long limit) {
		List<List<T>> portions = new ArrayList<>();
		long room = -1;
		for (T element : all) {
			long needed = size.applyAsLong(element);
			if (needed > room || portions.get(portions.size() - 1).size() == WorkflowTable.IDS_AT_ONCE) {
				portions.add(new ArrayList<>());
				room = limit;
			}
			portions.get(portions.size() - 1).add(element);
			room -= needed;
		}
		return portions;
	}

	/** Returns the most bytes that a text takes in a command. */
	public static long bytesOf(String text) {
		long bytes = OVERHEAD;
		for (int i = 0; i < text.length(); i++) {
			char unit = text.charAt(i);
			bytes += (unit < ' ' || Character.isSurrogate(unit)) ? 6
					: (unit >= 0x80) ? 3 : (unit == '"' || unit == '\\') ? 2 : 1;
		}
		return bytes;
	}

}
