package io.omnipaxos.session;

import io.omnipaxos.session.SessionEvents.IdRetired;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.event.EventListener;
import org.springframework.security.core.session.SessionInformation;
import org.springframework.security.core.session.SessionRegistryImpl;
import org.springframework.session.events.SessionDestroyedEvent;

/**
 * Removes the earlier IDs of sessions from the application's {@link SessionRegistryImpl}.
 * A container reports each change of an ID, but Spring Session does not. Such an ID would
 * count as a login permanently, and could lock its user out.
 */
record LocalRegistries(ObjectProvider<SessionRegistryImpl> registries) {

	@EventListener
	void retired(IdRetired event) {
		String successor = event.successor();
		for (SessionRegistryImpl registry : this.registries) {
			SessionInformation login = registry.getSessionInformation(event.id());
			if (login != null && successor != null && registry.getSessionInformation(successor) == null) {
				registry.registerNewSession(successor, login.getPrincipal());
			}
			registry.removeSessionInformation(event.id());
		}
	}

	/** Covers the IDs that other instances have replaced. */
	@EventListener
	void ended(SessionDestroyedEvent event) {
		this.registries.forEach((registry) -> registry.removeSessionInformation(event.getSessionId()));
	}

}
