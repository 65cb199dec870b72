package io.omnipaxos.work;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.work.UserCommand.Start;
import org.jspecify.annotations.Nullable;

/** The methods of a node, and what their runs share for as long as its runner exists. */
final class Setup {

	/** An entry has less than this besides its command. */
	private static final int ENTRY_OVERHEAD = 128;

	final InstantSource clock;

	final Map<String, BeanMethod> methods = new ConcurrentHashMap<>();

	/** The methods by the classes of references to them. A new method clears it. */
	final Map<Class<?>, BeanMethod> references = new ConcurrentHashMap<>();

	final Threads threads = new Threads();

	/** The runs in progress, by the ids of their works. */
	final Map<String, Journal> runs = new ConcurrentHashMap<>();

	/** The runs whose branches wait for children, by the ids of the children. */
	final Map<String, WaitingBranches> parents = new ConcurrentHashMap<>();

	/** The end of the last run of each work that this node has got. */
	final Map<String, CompletableFuture<?>> lastRuns = new ConcurrentHashMap<>();

	/** The ends of attempts that have outlived their timeouts, by their keys. */
	final Map<String, CompletableFuture<?>> lingering = new ConcurrentHashMap<>();

	final AwaitedTypes types = new AwaitedTypes(this);

	volatile Values values = Values.DEFAULT;

	volatile int maxEntryBytes = Integer.MAX_VALUE;

	/** Returns the name by which operators know a node. */
	volatile Function<NodeId, String> nodeNames = NodeId::toString;

	/** Returns that of this node. */
	volatile Supplier<String> instance = () -> "";

	volatile StepTracing tracing = StepTracing.NONE;

	volatile @Nullable WorkTransactions transactions;

	/** Absent without a connection pool that tells its demand. */
	volatile @Nullable PoolShare pool;

	/** Whether this node has been a worker since its start. */
	volatile boolean joined;

	/** The schedules of the methods that have one. */
	final Map<String, Timetable> timetables = new ConcurrentHashMap<>();

	/** Whether this node runs works, or only starts them. */
	volatile boolean runsWorks = true;

	/** How many jobs without limits this node runs at a time. */
	volatile int concurrency = Dispatcher.DEFAULT_CONCURRENCY;

	volatile MethodLimits limits = MethodLimits.DECLARED;

	final EndedJobs endedJobs = new EndedJobs();

	final RetryWarnings retryWarnings = new RetryWarnings();

	private final Map<Map.Entry<String, Outcome>, LongAdder> outcomes = new ConcurrentHashMap<>();

	/** Absent for runs without a node. */
	volatile @Nullable WorkRoom room;

	/** Absent for runs without a node. */
	volatile @Nullable Lookups lookups;

	volatile @Nullable Supplier<Shares> shares;

	/** Absent for runs without a node. */
	volatile @Nullable FormatUpgrade format;

	Setup(InstantSource clock) {
		this.clock = clock;
	}

	/** Returns the methods that this node runs, by their names. */
	Map<String, BeanMethod> offered() {
		return this.runsWorks ? this.methods : Map.of();
	}

	/** Returns the counter of the runs on this node that had an outcome. */
	LongAdder outcomes(String method, Outcome outcome) {
		return this.outcomes.computeIfAbsent(Map.entry(method, outcome), (first) -> new LongAdder());
	}

	WorkRoom room() {
		return Objects.requireNonNull(this.room);
	}

	Lookups lookups() {
		return Objects.requireNonNull(this.lookups);
	}

	FormatUpgrade format() {
		return Objects.requireNonNull(this.format);
	}

	Shares shares() {
		return Objects.requireNonNull(this.shares).get();
	}

	/** Returns the bytes that the content of a command may have. */
	long roomOfEntry() {
		return (long) this.maxEntryBytes - ENTRY_OVERHEAD;
	}

	/** Throws now if a start would be refused as too large when it is submitted. */
	void checkSize(Start start) {
		if (Portions.bytesOf(start.argument()) > roomOfEntry() / 2
				|| start.argument().length() > Limits.DEFAULT.length()) {
			int bytes = start.text().getBytes(StandardCharsets.UTF_8).length;
			if (bytes > roomOfEntry() || start.argument().length() > Limits.DEFAULT.length()) {
				throw new IllegalArgumentException(("The argument takes %s bytes, which is too many for a workflow."
						+ " Store it elsewhere, and pass its name")
					.formatted(bytes + ENTRY_OVERHEAD));
			}
		}
	}

	BeanMethod method(String name) {
		BeanMethod found = this.methods.get(name);
		if (found == null) {
			throw new IllegalArgumentException("There is no method '%s' with @Durable, but %s".formatted(name,
					new TreeSet<>(this.methods.keySet())));
		}
		return found;
	}

	BeanMethod method(DurableMethod<?, ?> method) {
		return referredTo(method);
	}

	BeanMethod referredTo(Serializable method) {
		return this.references.computeIfAbsent(method.getClass(), (first) -> find(reference(method)));
	}

	private BeanMethod find(SerializedLambda reference) {
		// Its first parameter is the bean, whereas several may extend the class of the
		// method.
		String descriptor = reference.getInstantiatedMethodType();
		String type = descriptor.substring(2, descriptor.indexOf(';')).replace('/', '.');
		List<BeanMethod> found = this.methods.values()
			.stream()
			.filter((one) -> one.method().getName().equals(reference.getImplMethodName()) && one.isOf(type)
					&& one.isNamed(reference.getImplMethodName(), reference.getImplMethodSignature()))
			.toList();
		if (found.isEmpty()) {
			throw new IllegalArgumentException(
					("%s.%s is no method of a bean with @Durable. Pass a reference to one, such as Orders::fulfil, or its"
							+ " name, once the application has started")
						.formatted(type, reference.getImplMethodName()));
		}
		return found.stream()
			.filter((one) -> found.size() == 1 || one.type().getName().equals(type))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException(
					"Several beans have %s.%s. Pass one of the names %s".formatted(type, reference.getImplMethodName(),
							found.stream().map(BeanMethod::name).sorted().toList())));
	}

	private static SerializedLambda reference(Serializable method) {
		try {
			Method replace = method.getClass().getDeclaredMethod("writeReplace");
			replace.setAccessible(true);
			return (SerializedLambda) replace.invoke(method);
		}
		catch (ReflectiveOperationException | ClassCastException ex) {
			throw new IllegalArgumentException("Pass a reference to a method, such as Orders::fulfil, or its name", ex);
		}
	}

}
