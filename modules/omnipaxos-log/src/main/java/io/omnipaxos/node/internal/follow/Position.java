package io.omnipaxos.node.internal.follow;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.support.internal.copy.Ancestry;
import io.omnipaxos.support.internal.text.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * A place in one history of one log. Applications store its text, so every later release
 * has to read it.
 *
 * @param index index of the next entry
 * @param log identity of the log, or zero
 * @param last proposal of the entry before the index, or its {@linkplain Ancestry#standIn
 * stand-in}
 */
record Position(long index, long log, ProposalId last) {

	private static final int RADIX = 32;

	private static final Pattern TEXT = Pattern.compile("p([1-9][0-9]*)" + "-([0-9a-v]+)".repeat(4));

	/** Returns the position in a text, or {@code null} for the start of any log. */
	static @Nullable Position parse(@Nullable String text) {
		if (text == null || text.isBlank()) {
			return null;
		}
		Matcher parts = TEXT.matcher(text.strip());
		if (!parts.matches()) {
			throw refusal(text, null);
		}
		try {
			return new Position(Long.parseLong(parts.group(1)), Long.parseUnsignedLong(parts.group(2), RADIX),
					new ProposalId(new NodeId(number(parts, 3)), number(parts, 4), number(parts, 5)));
		}
		catch (IllegalArgumentException ex) {
			throw refusal(text, ex);
		}
	}

	private static long number(Matcher parts, int group) {
		return Long.parseLong(parts.group(group), RADIX);
	}

	private static IllegalArgumentException refusal(String text, @Nullable Throwable cause) {
		return new IllegalArgumentException(
				("'%s' is no position. Pass the text that a watcher has received with its"
						+ " last entry, or an empty text for the start of the log")
					.formatted(ForeignText.of(text)),
				cause);
	}

	@Override
	public String toString() {
		return "p" + this.index + "-" + text(this.log) + "-" + text(this.last.pid().value()) + "-"
				+ text(this.last.session()) + "-" + text(this.last.seq());
	}

	private static String text(long number) {
		return Long.toUnsignedString(number, RADIX);
	}

}
