package io.omnipaxos.node.state;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

import io.omnipaxos.objects.internal.json.PlainRecords;
import io.omnipaxos.objects.internal.json.Vocabulary;
import org.jspecify.annotations.Nullable;

/**
 * Creates the prints of requests whose commands are records of simple values. They equal
 * those of {@link RequestPrint} and {@link Vocabulary#parts}, which work for all
 * commands, but take several times as long.
 *
 * @param <T> type of the command
 */
final class PlainPrint<T> {

	private final PlainRecords<T> records;

	/** Start of each print. */
	private final String head;

	/** Positions of the components in the order of the print. */
	private final int[] printed;

	/** Text before each component in the print, by its position. */
	private final List<String> names;

	/** Positions of the components by their names. */
	private final int[] sorted;

	private final List<String> partNames;

	/**
	 * Creates the prints for a type of commands.
	 * @param command name of the type
	 */
	PlainPrint(String command, PlainRecords<T> records) {
		this.records = records;
		this.head = RequestPrint.text(command) + "{";
		this.names = records.names().stream().map(RequestPrint::text).toList();
		this.printed = order(this.names);
		this.sorted = order(records.names());
		this.partNames = records.names().stream().sorted().map((name) -> command + "." + name).toList();
	}

	private static int[] order(List<String> names) {
		return IntStream.range(0, names.size())
			.boxed()
			.sorted(Comparator.comparing(names::get))
			.mapToInt(Integer::intValue)
			.toArray();
	}

	/** Returns the print of a command, or {@code null} if it is not plain enough. */
	@Nullable Long print(byte[] content) {
		@Nullable Object @Nullable [] values = this.records.texts(content);
		if (values == null) {
			return null;
		}
		StringBuilder canonical = new StringBuilder(2 * content.length).append(this.head);
		for (int place : this.printed) {
			Object value = values[place];
			if (value == null) {
				return null;
			}
			String text = value.toString();
			canonical.append(this.names.get(place)).append(text.length()).append(':').append(text);
		}
		return RequestPrint.of(canonical.append('}').toString());
	}

	/** Returns the parts of a command, or {@code null} if some components are absent. */
	@Nullable CommandParts parts(T command) {
		int[] parts = new int[this.sorted.length];
		for (int i = 0; i < parts.length; i++) {
			String text = this.records.text(command, this.sorted[i]);
			if (text == null) {
				return null;
			}
			parts[i] = Vocabulary.part(text);
		}
		return CommandParts.of(this.partNames, parts);
	}

}
