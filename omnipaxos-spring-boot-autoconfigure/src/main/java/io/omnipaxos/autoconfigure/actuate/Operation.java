package io.omnipaxos.autoconfigure.actuate;

import java.util.function.Function;
import java.util.function.Predicate;

import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint.ConfigurationEnding;
import io.omnipaxos.node.health.NodeHealth;

import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * What a request asks of the node. The endpoint runs any operation, and {@link Remedies}
 * only an advised one.
 *
 * @param <A> type of the answer
 * @param action takes the name of the user, and answers in limited time
 * @param refusal returns the answer for the reason of a failure
 * @param advice whether health advises the operation at the moment
 */
record Operation<A>(Function<String, WebEndpointResponse<A>> action, Function<String, A> refusal,
		Predicate<NodeHealth> advice) {

	static Operation<OperationAnswer> of(Function<String, WebEndpointResponse<OperationAnswer>> action) {
		return new Operation<>(action, (reason) -> new OperationAnswer(null, reason), (health) -> false);
	}

	static Operation<ConfigurationEnding> ending(Function<String, WebEndpointResponse<ConfigurationEnding>> action) {
		return new Operation<>(action, (reason) -> new ConfigurationEnding(null, null, reason), (health) -> false);
	}

	Operation<A> advisedIf(Predicate<NodeHealth> condition) {
		return new Operation<>(this.action, this.refusal, condition);
	}

	WebEndpointResponse<A> run(String who) {
		try {
			return this.action.apply(who);
		}
		catch (IllegalArgumentException ex) {
			return new WebEndpointResponse<>(this.refusal.apply(String.valueOf(ex.getMessage())),
					WebEndpointResponse.STATUS_BAD_REQUEST);
		}
		// The web server accepts requests shortly before the node has started.
		catch (IllegalStateException ex) {
			String reason = ex.getMessage() + ". It will do so soon: send the request again";
			return new WebEndpointResponse<>(this.refusal.apply(reason),
					WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE);
		}
	}

}
