package io.omnipaxos.autoconfigure.actuate;

import java.util.List;
import java.util.OptionalInt;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint.NodeDescriptor;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.inspect.PlainLogs;
import io.omnipaxos.node.internal.release.FormatLevel;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * Adds the format level to the {@link OmniPaxosEndpoint} over HTTP. The endpoint's own
 * answer is a public record, which can't get further components.
 */
@EndpointWebExtension(endpoint = OmniPaxosEndpoint.class)
class OmniPaxosEndpointWebExtension {

	private static final String JOURNAL = ". The previous release can't read the journal of H2,"
			+ " which a crash leaves behind. Before you go back, restart each node without"
			+ " 'omnipaxos.storage.jdbc.journal', or make sure that it stops cleanly";

	private static final String EXPIRY = ". The previous release can't read the logs %s once their entries have expired";

	private final OmniPaxosEndpoint endpoint;

	private final OmniPaxosNode node;

	private final boolean journal;

	OmniPaxosEndpointWebExtension(OmniPaxosEndpoint endpoint, OmniPaxosNode node, boolean journal) {
		this.endpoint = endpoint;
		this.node = node;
		this.journal = journal;
	}

	@ReadOperation
	public Description omniPaxos() {
		FormatLevel format = this.node.logs().stream().map(FormatLevel::of).findFirst().orElseGet(FormatLevel::new);
		OptionalInt level = format.stored();
		List<String> expiring = this.node.logs().stream().filter(PlainLogs::expires).map(ReplicatedLog::name).toList();
		return new Description(this.endpoint.omniPaxos(), new Format(level.isPresent() ? level.getAsInt() : null,
				FormatLevel.NEWEST, format.allowsRollback() && !this.journal && expiring.isEmpty(), format.describe()
						+ (this.journal ? JOURNAL : "") + (expiring.isEmpty() ? "" : EXPIRY.formatted(expiring))));
	}

	record Description(@JsonUnwrapped NodeDescriptor node, Format format) implements OperationResponseBody {
	}

	/** The level is {@code null} until this instance knows it. */
	record Format(@Nullable Integer level, int newestLevel, boolean rollbackPossible, String description) {
	}

}
