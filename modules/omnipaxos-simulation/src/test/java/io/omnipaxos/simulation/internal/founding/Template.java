package io.omnipaxos.simulation.internal.founding;

import java.time.Duration;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.simulation.internal.disk.SimulatedDisk;
import org.jspecify.annotations.Nullable;

/**
 * What a pod is started with.
 *
 * @param release its application
 * @param machine where it runs
 * @param disk its disk, or {@code null} if its logs are in memory
 * @param beforeNode how long its application takes until the web server runs
 * @param afterNode how long it takes from the start of the node until it has started
 */
record Template(Release release, String machine, @Nullable Disk disk, Duration beforeNode, Duration afterNode) {

	Template startingIn(Duration before, Duration after) {
		return new Template(this.release, this.machine, this.disk, before, after);
	}

	/**
	 * A volume.
	 *
	 * @param pid node ID that was drawn for it
	 * @param files its content
	 */
	record Disk(NodeId pid, SimulatedDisk files) {
	}

}
