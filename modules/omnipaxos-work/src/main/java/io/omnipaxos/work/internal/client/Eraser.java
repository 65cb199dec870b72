package io.omnipaxos.work.internal.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.WorkStatus;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.archive.RowWriter;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.UserCommand.Erase;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;

/** Erases the values of a finished work and of its descendants. */
record Eraser(Replicated<WorkTable> table, Setup setup, Lookups lookups, Calls calls, Results results) {

	private static final int AT_ONCE = 100;

	/** A compensation may fail for long, or wait for the caller's transaction. */
	private static final long UNDOING_SECONDS = 10;

	/** Waits for a work that was cancelled, without holding up other calls for it. */
	CompletableFuture<Void> erase(String id) {
		return this.calls.change(id, () -> eraseUnlessUndoing(id))
			.thenCompose((erased) -> erased ? CompletableFuture.allOf()
					: awaitEnd(id).thenCompose((waited) -> this.calls.change(id, () -> eraseFamily(id))));
	}

	private CompletableFuture<Boolean> eraseUnlessUndoing(String id) {
		return this.calls.read(id, (reports) -> reports.work(id).cancelling && !reports.work(id).hasEnded())
			.thenCompose((undoing) -> undoing ? CompletableFuture.completedFuture(false)
					: eraseFamily(id).thenApply((erased) -> true));
	}

	/** Its outcome is of no interest, and the next check refuses one without an end. */
	private CompletableFuture<Boolean> awaitEnd(String id) {
		return this.results.of(id, Object.class)
			.orTimeout(UNDOING_SECONDS, TimeUnit.SECONDS)
			.handle((result, failure) -> true);
	}

	private CompletableFuture<Void> eraseFamily(String id) {
		return this.calls.read(id, (reports) -> {
			Erase.check(id, reports.work(id));
			return Member.of(id, reports.work(id));
		})
			.thenCompose((root) -> descendants(root, new HashSet<>(Set.of(root.key()))))
			.thenCompose((ids) -> listings().inParts(Portions.of(ids, (one) -> 1, AT_ONCE), this::eraseAll))
			.thenCompose((children) -> eraseAll(List.of(id)))
			.thenAccept((erased) -> {
			});
	}

	private Listings listings() {
		return new Listings(this.calls, this.setup, this.lookups);
	}

	/**
	 * Finds them by their ids, as the steps that name them may be gone. In the order of
	 * the ids, a parent comes before its children.
	 * @param keys those of the family so far
	 */
	private CompletableFuture<List<String>> descendants(Member root, Set<String> keys) {
		List<List<String>> prefixes = Names.prefixesOfChildren(root.id(), root.round()).stream().map(List::of).toList();
		return listings().inParts(prefixes, (prefix) -> withPrefix(prefix.get(0))).thenCompose((found) -> {
			List<Member> family = new ArrayList<>();
			for (Member one : found) {
				if (keys.contains(one.parent()) && keys.add(one.key())) {
					family.add(one);
				}
			}
			List<List<Member>> further = family.stream().filter((one) -> Names.isLong(one.id())).map(List::of).toList();
			return listings().inParts(further, (one) -> descendants(one.get(0), keys)).thenApply((more) -> {
				family.forEach((one) -> more.add(one.id()));
				return more;
			});
		});
	}

	private CompletableFuture<List<Member>> withPrefix(String prefix) {
		return listings().page(WorkFilter.ALL.withIdPrefix(prefix), "", Integer.MAX_VALUE)
			.thenCompose((page) -> listings().each(page.stream().map(WorkStatus::id).toList(),
					(reports, id) -> reports.find(id).map((work) -> Member.of(id, work))));
	}

	private CompletableFuture<List<String>> eraseAll(List<String> ids) {
		return CompletableFuture
			.allOf(ids.stream()
				.map((id) -> this.lookups.whileLoaded(id, () -> this.table.submit(new Erase(id))))
				.toArray(CompletableFuture<?>[]::new))
			.thenCompose((erased) -> this.table
				.readLocal((works) -> RowWriter.copies(works, ids.iterator(), (id) -> works.work(id).erased)))
			.thenApplyAsync((copies) -> {
				if (this.lookups.hasTable) {
					new RowWriter(this.table, this.setup, this.lookups).write(copies, Long.MAX_VALUE);
				}
				return ids;
			}, this.setup.threads.callbacks());
	}

	/**
	 * A work that may belong to the family.
	 *
	 * @param parent the key of its parent
	 */
	private record Member(String id, String key, int round, @Nullable String parent) {

		static Member of(String id, Work work) {
			return new Member(id, work.key, work.round, (work.parent != null) ? work.parent.key() : null);
		}

	}

}
