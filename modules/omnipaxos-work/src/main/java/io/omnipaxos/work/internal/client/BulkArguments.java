package io.omnipaxos.work.internal.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.heap.StartBudget;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.UserCommand.Start;

/**
 * The arguments of one {@code enqueueAll}, which are all checked before a job is stored.
 */
record BulkArguments(Setup setup, BeanMethod method, Collection<?> arguments) {

	/**
	 * Returns a start for each of them.
	 * @throws WorkRefusedException if they don't fit into the heap together
	 */
	List<Start> toStarts(StartBudget budget, boolean inTransaction) {
		List<Start> all = new ArrayList<>();
		long bytes = 0;
		for (Object argument : this.arguments) {
			Start start = atIndex(all.size(), () -> startOf(argument));
			all.add(start);
			if (budget.areFew(bytes)) {
				bytes += StartBudget.bytesOf(start, inTransaction);
				if (!budget.areFew(bytes)) {
					measure(start, budget, inTransaction);
				}
			}
		}
		return all;
	}

	private Start startOf(Object argument) {
		Start start = this.setup.startOf(JobIds.next(), this.method, argument);
		this.setup.checkSize(start);
		return start;
	}

	/**
	 * Keeps no JSON, which could fill the heap before the refusal. The trace of a sample
	 * stands for all, because asking for another would record a span.
	 */
	private void measure(Start sample, StartBudget budget, boolean inTransaction) {
		long bytes = 0;
		int index = 0;
		for (Object argument : this.arguments) {
			String json = atIndex(index++, () -> this.method.argument(this.setup.values, argument));
			bytes += StartBudget.bytesOf(new Start(sample.id(), sample.method(), json, sample.trace()), inTransaction);
			budget.check(bytes, inTransaction);
		}
	}

	private static <T> T atIndex(int index, Supplier<T> conversion) {
		try {
			return conversion.get();
		}
		catch (IllegalArgumentException | NullPointerException ex) {
			throw new IllegalArgumentException(
					"No job is started, because of the argument at the index %s. %s".formatted(index, ex.getMessage()),
					ex);
		}
	}

}
