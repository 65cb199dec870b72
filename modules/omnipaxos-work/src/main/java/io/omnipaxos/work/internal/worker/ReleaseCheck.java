package io.omnipaxos.work.internal.worker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.client.Calls;
import io.omnipaxos.work.internal.client.Listings;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Host;
import io.omnipaxos.work.internal.run.Replay;
import io.omnipaxos.work.internal.run.Snapshot;
import io.omnipaxos.work.internal.run.Unwind;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.Archive.Resting;
import io.omnipaxos.work.internal.state.ArchiveCommand.Checked;
import io.omnipaxos.work.internal.state.Line;
import io.omnipaxos.work.internal.state.StoredWork;
import io.omnipaxos.work.internal.state.UserCommand.Answer;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wakes the works that another release has left waiting, if this release would not wait
 * there. For each method, the worker that has joined last does this.
 */
final class ReleaseCheck {

	private static final Logger logger = LoggerFactory.getLogger(ReleaseCheck.class);

	private final Replicated<WorkTable> table;

	private final Host host;

	private final Lookups lookups;

	private final long worker;

	/** Requests since the last check that has ended began. */
	private final AtomicInteger requests = new AtomicInteger();

	private volatile boolean incomplete;

	ReleaseCheck(Replicated<WorkTable> table, Host host, Lookups lookups, long worker) {
		this.table = table;
		this.host = host;
		this.lookups = lookups;
		this.worker = worker;
	}

	/** Checks all works, after the check that is in progress. */
	void request() {
		if (this.requests.getAndIncrement() == 0) {
			this.host.setup().threads.startUrgent(() -> {
				int served;
				do {
					served = this.requests.get();
					checkAll();
				}
				while (this.requests.addAndGet(-served) > 0);
			});
		}
	}

	/** Repeats a check that has failed. */
	void retry() {
		if (this.incomplete) {
			this.incomplete = false;
			request();
		}
	}

	private void checkAll() {
		try {
			for (String id : this.table.readLocal(this::candidates).join()) {
				if (isOver()) {
					return;
				}
				this.table.readLocal((works) -> candidate(works, id)).join().ifPresent(this::check);
			}
			this.table.readLocal(this::uncheckedInDatabase).join().forEach(this::checkRows);
		}
		catch (CompletionException | Unwind | VirtualMachineError ex) {
			logger.debug("This node can't check the waiting workflows at the moment", ex);
			this.incomplete = true;
		}
	}

	private boolean isOver() {
		return this.host.isClosing() || !this.host.isHeld();
	}

	/**
	 * There may be millions of rows, so they are checked once for a class, and not while
	 * another release may still add some. Its last worker leaves, which asks for a check.
	 */
	private List<BeanMethod> uncheckedInDatabase(WorkTable works) {
		Archive archive = works.archive;
		Worker own = works.workers().get(this.worker);
		if (archive == null || own == null) {
			return List.of();
		}
		return this.host.setup().offered().values().stream().filter((method) -> {
			Resting resting = archive.resting.get(method.name());
			return resting != null && resting.code() != method.code()
					&& Worker.after(this.worker, method.name(), works).findAny().isEmpty()
					&& Worker.after(Work.NONE, method.name(), works).allMatch(own::hasReleaseOf);
		}).toList();
	}

	private void checkRows(BeanMethod method) {
		if (checkRows(new Line(Line.Kind.UNDO, method.name()))
				&& checkRows(new Line(Line.Kind.RESTING, method.name()))) {
			this.host.tell(new Checked(method.name(), method.code()));
		}
	}

	/** Returns whether it has seen all of them. */
	private boolean checkRows(Line line) {
		Setup setup = this.host.setup();
		Listings listings = new Listings(new Calls(this.table, setup, this.lookups), setup, this.lookups);
		List<Head> heads = rowsAfter(line, Long.MIN_VALUE, "");
		while (!heads.isEmpty()) {
			for (List<Head> part : Portions.of(heads, Head::length, 4 * Portions.BYTES)) {
				if (isOver()) {
					return false;
				}
				listings
					.each(part.stream().filter(ReleaseCheck::mayWait).map(Head::id).toList(),
							(reports, id) -> candidate(reports.table(), id))
					.join()
					.forEach(this::check);
			}
			Head last = heads.get(heads.size() - 1);
			heads = rowsAfter(line, last.place(), last.id());
		}
		return true;
	}

	private static boolean mayWait(Head row) {
		return !row.state().equals(State.FAILED.name()) && !row.state().equals(StoredWork.QUEUED);
	}

	private List<Head> rowsAfter(Line line, long place, String id) {
		return this.lookups.slow
			.call((rows) -> rows.line(line.name(), place, id, Long.MAX_VALUE, WorkflowTable.IDS_AT_ONCE))
			.join();
	}

	private List<String> candidates(WorkTable works) {
		Set<String> ofNewer = works.workers()
			.entrySet()
			.stream()
			.filter((other) -> other.getKey() > this.worker)
			.flatMap((other) -> other.getValue().methods().stream())
			.collect(Collectors.toSet());
		if (ofNewer.containsAll(this.host.setup().offered().keySet())) {
			return List.of();
		}
		return works.works()
			.entrySet()
			.stream()
			.filter((work) -> !ofNewer.contains(work.getValue().method) && isCandidate(work.getValue()))
			.map(Map.Entry::getKey)
			.toList();
	}

	private boolean isCandidate(@Nullable Work work) {
		if (work == null || (work.state != State.WAITING && work.state != State.STUCK) || work.cancelling) {
			return false;
		}
		BeanMethod method = this.host.setup().methods.get(work.method);
		return method != null && (method.code() != work.code || work.code == 0) && work.waiting().findAny().isPresent();
	}

	private Optional<Snapshot> candidate(WorkTable works, String id) {
		return Optional.ofNullable(isCandidate(works.works().get(id)) ? Snapshot.of(id, works.work(id)) : null);
	}

	/** An answer that no method awaits only wakes its work, unlike a retry. */
	private void check(Snapshot work) {
		Setup setup = this.host.setup();
		if (!Replay.of(this.host.runs(), work, setup.method(work.method())).join().hasPaused()) {
			try {
				this.host.tell(work.id(),
						new Answer(work.id(), Names.ofWakeUp(this.table.log().indexes().decided()), "true"));
			}
			catch (WorkRefusedException ex) {
				logger.info("The workflow '{}' was not woken for this release: {}", work.label(), ex.getMessage());
			}
		}
	}

}
