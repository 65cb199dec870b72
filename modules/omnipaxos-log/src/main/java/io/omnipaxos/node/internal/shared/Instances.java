package io.omnipaxos.node.internal.shared;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.internal.server.InstanceReport;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.support.internal.shared.EntryLimit;
import io.omnipaxos.support.internal.shared.Instance;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.WorkflowTable;

/**
 * The running instances that have a log in a shared storage. They know only what they
 * have written into the {@link Roster}, up to a few seconds ago. Thread-safe.
 */
final class Instances implements Participants, Release.Source {

	static final String NO_VOTES = "The logs are in the application's database, so instances have no votes, and"
			+ " the oldest one leads. Start or stop instances instead";

	private final DefaultReplicatedLog<?> log;

	private final SharedTransport transport;

	/** The fact that an instance runs the log. Its value is the length. */
	private final String lengthFact;

	/** The fact that the state of an instance does not apply the log. */
	private final String stoppedFact;

	private volatile Set<String> effects = Set.of();

	private volatile BooleanSupplier stopped = () -> false;

	private volatile Predicate<Payload> awaited = (entry) -> true;

	private volatile boolean tableBlocked;

	private volatile View view = new View(List.of(), System.nanoTime());

	Instances(DefaultReplicatedLog<?> log, SharedTransport transport) {
		this.log = log;
		this.transport = transport;
		this.lengthFact = "log/" + log.name();
		this.stoppedFact = "stopped/" + log.name();
	}

	private String effectFact(String effect) {
		return "effect/" + this.log.name() + "\n" + effect;
	}

	@Override
	public void describeState(Set<String> effects, BooleanSupplier stopped, Predicate<Payload> awaited) {
		this.effects = effects;
		this.stopped = stopped;
		this.awaited = awaited;
	}

	/** Returns whether other instances may wait for one of these entries. */
	boolean await(List<Entry> entries) {
		return entries.stream()
			.anyMatch((entry) -> !(entry instanceof Entry.Command command) || this.awaited.test(command.payload()));
	}

	/** Adds what the row of this instance says about the log. */
	void describe(Map<String, String> facts) {
		Replica replica = this.log.replica();
		if (replica == null || replica.view().failure() == null) {
			facts.put(this.lengthFact, Long.toString(this.log.indexes().decided()));
			this.effects.forEach((effect) -> facts.put(effectFact(effect), ""));
			if (this.stopped.getAsBoolean()) {
				facts.put(this.stoppedFact, "");
			}
		}
	}

	FormatLevel formatLevel() {
		return this.log.formatLevel();
	}

	Room room() {
		return this.log.room();
	}

	/** Takes the rows, and the {@link System#nanoTime()} at which the own lease ends. */
	void update(List<Instance> rows, long validUntil) {
		this.view = new View(
				rows.stream().filter((one) -> one.isRunning() && one.facts().containsKey(this.lengthFact)).toList(),
				validUntil);
	}

	@Override
	public boolean shareStorage() {
		return true;
	}

	@Override
	public Optional<String> objectionToVotes() {
		return Optional.of(NO_VOTES);
	}

	@Override
	public void checkStateTransfer() {
		throw new IllegalStateException("Instances on a database don't send states to each other. Restart this"
				+ " instance: it then loads the state from the database");
	}

	/**
	 * Returns the oldest instance whose state has not stopped, or the oldest if all have.
	 * For a moment, two instances may both name themselves.
	 */
	@Override
	public Optional<NodeId> leader() {
		View now = this.view;
		List<Instance> rows = (System.nanoTime() - now.validUntil() < 0 && !this.transport.isCutOff()) ? now.rows()
				: List.of();
		Stream<Instance> applying = rows.stream().filter((one) -> !one.facts().containsKey(this.stoppedFact));
		return Stream.concat(applying, rows.stream()).findFirst().map(Instance::id);
	}

	@Override
	public boolean leads() {
		return leader().filter(this::isSelf).isPresent();
	}

	@Override
	public String role() {
		return leads() ? "leader" : "follower";
	}

	/** An instance that has only just started answers before its row is known. */
	@Override
	public int count(int answers) {
		return Math.max(others().size() + 1, answers);
	}

	private boolean isSelf(NodeId node) {
		return node.equals(this.log.config().server().pid());
	}

	@Override
	public List<NodeId> others() {
		return this.view.rows().stream().map(Instance::id).filter((id) -> !isSelf(id)).toList();
	}

	@Override
	public List<InstanceReport> instances() {
		NodeId leader = leader().orElse(null);
		return this.view.rows().stream().map((one) -> report(one, one.id().equals(leader))).toList();
	}

	private InstanceReport report(Instance one, boolean leads) {
		boolean self = isSelf(one.id());
		return new InstanceReport(one.id().value(), one.name(), self, leads, one.started(),
				self ? this.log.indexes().decided() : Long.parseLong(one.facts().getOrDefault(this.lengthFact, "0")));
	}

	@Override
	public Optional<Boolean> hasEffect(NodeId node, String effect) {
		Stream<Instance> row = this.view.rows().stream().filter((one) -> one.id().equals(node));
		return Optional.of(row.anyMatch((one) -> one.facts().containsKey(effectFact(effect))));
	}

	@Override
	public int lowestRelease() {
		return this.transport.roster().map(Roster::lowestRelease).orElse(Release.PREVIOUS);
	}

	@Override
	public OptionalLong lengthAtStart() {
		return OptionalLong.of(this.transport.loop().map((loop) -> loop.firstLength(this.log.name())).orElse(-1L));
	}

	@Override
	public Optional<SharedStorage> connect() {
		return Optional.of(this.transport.connect());
	}

	@Override
	public void expectWrites(CompletableFuture<?> wait) {
		this.transport.loop().ifPresent((loop) -> loop.expectWrites(wait));
	}

	@Override
	public void watchOthers(Runnable ended) {
		this.transport.upkeep().ifPresent((upkeep) -> upkeep.watch(ended));
	}

	@Override
	public EntryLimit entryLimit() {
		return this.transport.loop().map(LogLoop::entryLimit).orElse(EntryLimit.NONE);
	}

	@Override
	public Optional<WorkflowTable> workflows() {
		return this.transport.workflows(this.log.name());
	}

	@Override
	public boolean areConnectionsScarce() {
		return this.transport.areConnectionsScarce();
	}

	@Override
	public @Nullable String problem() {
		return this.transport.problem();
	}

	@Override
	public List<String> losses() {
		return this.transport.roster().map(Roster::losses).orElse(List.of());
	}

	@Override
	public void tableBlocked(boolean blocked) {
		this.tableBlocked = blocked;
	}

	@Override
	public boolean isTableBlocked() {
		return this.tableBlocked;
	}

	private record View(List<Instance> rows, long validUntil) {
	}

}
