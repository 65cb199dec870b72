/**
 * Passes decided entries to listeners.
 * <p>
 * Read {@code LogSubscription} first, whose thread does that, then
 * {@code SubscriptionFeed}, which connects that thread to the log's.
 * {@code ListenerProfile} says how the kinds of listeners differ. Watches share the
 * threads of a {@code WatchPool}, and {@code History} checks their positions.
 * <p>
 * A listener receives the entries in the order of the log. A slow listener delays only
 * itself.
 * <p>
 * A state is such a listener. Those who want its events are told by the state how far it
 * has come: see {@code StateFollower}.
 */
@NullMarked
package io.omnipaxos.node.internal.follow;

import org.jspecify.annotations.NullMarked;
