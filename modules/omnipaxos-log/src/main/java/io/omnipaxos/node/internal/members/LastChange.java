package io.omnipaxos.node.internal.members;

import java.util.Collection;
import java.util.List;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.node.internal.log.Replica;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Caches the latest membership change of the coordinating log, including the logs that it
 * starts. Read only once, because it is needed at every tick. Thread-safe.
 */
final class LastChange {

	private static final JsonMapper JSON = JsonMapper.shared();

	private final Collection<Replica> replicas;

	private volatile @Nullable Found found;

	LastChange(Collection<Replica> replicas) {
		this.replicas = replicas;
	}

	/**
	 * Returns its stop-sign, or {@code null} if there was none, or if it is compacted.
	 */
	Entry.@Nullable StopSign stopSign() {
		Replica first = MemberChanges.leading(this.replicas);
		Notice.MembersChanged last = first.view().members();
		if (last == null) {
			return null;
		}
		Found known = this.found;
		if (known == null || !known.change().equals(last)) {
			known = new Found(last, read(first, last.index()));
			this.found = known;
		}
		return known.stopSign();
	}

	private static Entry.@Nullable StopSign read(Replica replica, long end) {
		List<Entry> last = (end > 0) ? replica.view().stored().entries(end - 1, end, Long.MAX_VALUE) : List.of();
		return (!last.isEmpty() && last.get(0) instanceof Entry.StopSign stopSign && stopSign.goesOn()) ? stopSign
				: null;
	}

	/** Returns the logs that begin with it, whether they have already or not. */
	List<String> begins() {
		Entry.StopSign last = stopSign();
		byte[] metadata = (last != null) ? last.metadata().array() : new byte[0];
		return (metadata.length > 0) ? List.of(JSON.readValue(metadata, String[].class)) : List.of();
	}

	private record Found(Notice.MembersChanged change, Entry.@Nullable StopSign stopSign) {
	}

}
