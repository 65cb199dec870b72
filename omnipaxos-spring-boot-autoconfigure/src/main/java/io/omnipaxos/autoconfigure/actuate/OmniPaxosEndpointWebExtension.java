package io.omnipaxos.autoconfigure.actuate;

import java.util.OptionalInt;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint.NodeDescriptor;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.support.internal.format.FormatLevels;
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

	private final OmniPaxosEndpoint endpoint;

	private final OmniPaxosNode node;

	OmniPaxosEndpointWebExtension(OmniPaxosEndpoint endpoint, OmniPaxosNode node) {
		this.endpoint = endpoint;
		this.node = node;
	}

	@ReadOperation
	public Description omniPaxos() {
		FormatLevel format = FormatLevel.of(this.node.logs());
		OptionalInt level = format.stored();
		return new Description(this.endpoint.omniPaxos(), new Format(level.isPresent() ? level.getAsInt() : null,
				FormatLevels.NEWEST, format.allowsRollback(), format.describe()));
	}

	record Description(@JsonUnwrapped NodeDescriptor node, Format format) implements OperationResponseBody {
	}

	/** The level is {@code null} until this instance knows it. */
	record Format(@Nullable Integer level, int newestLevel, boolean rollbackPossible, String description) {
	}

}
