package io.omnipaxos.work.internal.method;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.work.DurableMethod;
import io.omnipaxos.work.StepTracing;
import io.omnipaxos.work.WorkTransactions;
import io.omnipaxos.work.internal.base.Threads;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Limits;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import org.jspecify.annotations.Nullable;

/** The methods and the settings of a node. They are fixed once its runner has started. */
public final class Setup {

	/** As many as Spring Boot runs for {@code @Async}, for which heaps are sized. */
	public static final int DEFAULT_CONCURRENCY = 8;

	/** An entry has less than this besides its command. */
	private static final int ENTRY_OVERHEAD = 128;

	public final InstantSource clock;

	public final Map<String, BeanMethod> methods = new ConcurrentHashMap<>();

	/** The methods by the classes of references to them. A new method clears it. */
	public final Map<Class<?>, BeanMethod> references = new ConcurrentHashMap<>();

	public final Threads threads = new Threads();

	public volatile Values values = Values.DEFAULT;

	public volatile int maxEntryBytes = Integer.MAX_VALUE;

	/** Returns the name by which operators know a node. */
	public volatile Function<NodeId, String> nodeNames = NodeId::toString;

	/** Returns that of this node. */
	public volatile Supplier<String> instance = () -> "";

	public volatile StepTracing tracing = StepTracing.NONE;

	public volatile @Nullable WorkTransactions transactions;

	/** Whether this node has been a worker since its start. */
	public volatile boolean joined;

	/** Whether this node runs works, or only starts them. */
	public volatile boolean runsWorks = true;

	/** How many jobs without limits this node runs at a time. */
	public volatile int concurrency = DEFAULT_CONCURRENCY;

	/** How many of those jobs a method may run although others have all slots. */
	public volatile int minSlots = 3;

	public volatile MethodLimits limits = MethodLimits.DECLARED;

	public Setup(InstantSource clock) {
		this.clock = clock;
	}

	/** Returns the methods that this node runs, by their names. */
	public Map<String, BeanMethod> offered() {
		return this.runsWorks ? this.methods : Map.of();
	}

	/** Returns the bytes that the content of a command may have. */
	public long roomOfEntry() {
		return (long) this.maxEntryBytes - ENTRY_OVERHEAD;
	}

	/** Returns a start with the trace of this thread. */
	public Start startOf(String id, BeanMethod method, Object argument) {
		String json = method.argument(this.values, argument);
		Map<String, String> trace = this.tracing.start(id, method.name());
		return new Start(id, method.name(), json, trace.isEmpty() ? null : trace);
	}

	/** Throws now if a start would be refused as too large when it is submitted. */
	public void checkSize(Start start) {
		if (start.size() > roomOfEntry() / 2 || start.argument().length() > Limits.DEFAULT.length()) {
			int bytes = start.text().getBytes(StandardCharsets.UTF_8).length;
			if (bytes > roomOfEntry() || start.argument().length() > Limits.DEFAULT.length()) {
				throw new IllegalArgumentException(("The argument%s takes %s bytes, which is too many for a workflow."
						+ " Store it elsewhere, and pass its name")
					.formatted((start.trace() != null) ? ", with its trace and MDC," : "", bytes + ENTRY_OVERHEAD));
			}
		}
	}

	public BeanMethod method(String name) {
		BeanMethod found = this.methods.get(name);
		if (found == null) {
			throw new IllegalArgumentException("There is no method '%s' with @Durable, but %s".formatted(name,
					new TreeSet<>(this.methods.keySet())));
		}
		return found;
	}

	public BeanMethod method(DurableMethod<?, ?> method) {
		return referredTo(method);
	}

	public BeanMethod referredTo(Serializable method) {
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
