package io.omnipaxos.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.work.DurableWorkTests.Approved;
import io.omnipaxos.work.DurableWorkTests.Decision;
import io.omnipaxos.work.DurableWorkTests.FormerTrials;

/** Methods that do not simply succeed. */
class Trials extends FormerTrials {

	/** It only ends when a test lets it pass. */
	static final Duration PAUSE = Duration.ofHours(1);

	final List<String> keys = Collections.synchronizedList(new ArrayList<>());

	final List<String> undone = Collections.synchronizedList(new ArrayList<>());

	final List<String> ways = Collections.synchronizedList(new ArrayList<>());

	final AtomicInteger before = new AtomicInteger();

	volatile boolean broken = true;

	volatile boolean shipsBroken = true;

	final AtomicInteger backs = new AtomicInteger();

	final AtomicInteger ships = new AtomicInteger();

	final AtomicInteger mails = new AtomicInteger();

	private final AtomicInteger runs = new AtomicInteger();

	@Override
	@Durable
	int twice(String argument, Steps steps) {
		return steps.pauses(PAUSE, PAUSE).run("try", int.class, (key) -> {
			this.keys.add(key);
			if (this.keys.size() < 2) {
				throw new IllegalStateException("not yet");
			}
			return this.keys.size();
		});
	}

	@Durable
	String fail(String argument, Steps steps) {
		steps.run("before", (key) -> this.before.incrementAndGet());
		return steps.attempts(1).run("broken", String.class, (key) -> {
			if (this.broken) {
				throw new IllegalStateException("it is broken");
			}
			return "repaired";
		});
	}

	@Durable
	void undo(String argument, Steps steps) {
		steps.onCancel("undo first", (key) -> this.undone.add("first"));
		steps.onCancel("undo second", (key) -> this.undone.add("second"));
		steps.await("answer", String.class);
	}

	@Durable
	void sameName(String argument, Steps steps) {
		for (int i = 0; i < 2; i++) {
			steps.run("same", (key) -> {
			});
		}
	}

	@Durable
	void lost(String argument, Steps steps) {
		String way = "way " + this.runs.incrementAndGet();
		steps.run(way, (key) -> this.ways.add(way));
		steps.sleep("pause", Duration.ofHours(1));
	}

	@Durable
	int ask(String argument, Steps steps) {
		int number = steps.await("number", Integer.class);
		return steps.run("after", int.class, (key) -> number + 1);
	}

	@Durable
	void caught(String argument, Steps steps) {
		try {
			steps.attempts(1).run("ship", (key) -> {
				this.ships.incrementAndGet();
				check(this.shipsBroken);
			});
		}
		catch (StepFailedException ex) {
			throw new IllegalStateException("Not shipped");
		}
		steps.run("mail", (key) -> {
			this.mails.incrementAndGet();
			check(true);
		});
	}

	@Durable
	void giveBack(String argument, Steps steps) {
		StepAction back = (key) -> check(this.backs.incrementAndGet() < 3);
		steps.pauses(PAUSE, PAUSE).onCancel("back", back);
		steps.attempts(1).run("back", back);
	}

	@Durable
	String unstorable(String argument, Steps steps) {
		return steps.run("list", Anything.class, (key) -> new Anything(new Approved("me"))).toString();
	}

	private static void check(boolean broken) {
		if (broken) {
			throw new IllegalStateException("It is broken");
		}
	}

	@Durable
	String decide(String argument, Steps steps) {
		return (steps.await("decision", Decision.class) instanceof Approved approved) ? approved.by() : "refused";
	}

	/** What is stored does not tell how long a number was. */
	@Durable
	String number(String argument, Steps steps) {
		return steps.run("number", Anything.class, (key) -> new Anything(5L)).value().getClass().getSimpleName();
	}

	@Durable(name = "text")
	String same(String argument, Steps steps) {
		return "text";
	}

	@Durable(name = "number")
	String same(Integer argument, Steps steps) {
		return "number";
	}

	void same(Object argument, Steps steps) {
	}

	void notDurable(String argument, Steps steps) {
	}

	record Anything(Object value) {
	}

}
