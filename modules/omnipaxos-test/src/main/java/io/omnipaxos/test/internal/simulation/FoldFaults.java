package io.omnipaxos.test.internal.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.SnapshotFolder;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import org.jspecify.annotations.Nullable;

/** Makes the snapshotters of nodes fail on request. */
final class FoldFaults {

	private final Map<NodeId, Integer> callsUntilFailure = new HashMap<>();

	void failAfter(NodeId node, int calls) {
		this.callsUntilFailure.put(node, calls);
	}

	private void call(NodeId node) {
		Integer calls = this.callsUntilFailure.remove(node);
		if (calls != null && calls == 0) {
			throw new IllegalStateException("The simulated snapshotter fails");
		}
		if (calls != null) {
			this.callsUntilFailure.put(node, calls - 1);
		}
	}

	/** Returns a folder that fails when that is requested for its node. */
	SnapshotFolder guard(NodeId node, SnapshotFolder folder) {
		return new SnapshotFolder() {

			@Override
			public Fold begin(@Nullable Payload base) {
				call(node);
				return guard(node, folder.begin(base));
			}

		};
	}

	private SnapshotFolder.Fold guard(NodeId node, SnapshotFolder.Fold fold) {
		return new SnapshotFolder.Fold() {

			@Override
			public void add(List<Payload> entries) {
				call(node);
				fold.add(entries);
			}

			@Override
			public Payload finish() {
				call(node);
				return fold.finish();
			}

		};
	}

}
