package io.omnipaxos.work.internal.method;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.internal.state.WorkerCommand.Limit;
import io.omnipaxos.work.internal.state.WorkerCommand.LimitKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The limits that replace those of {@link Durable}, by the names of the methods. */
public record MethodLimits(Map<String, Integer> atOnce, Map<String, Integer> perSecond, Map<String, Integer> perKey) {

	static final MethodLimits DECLARED = new MethodLimits(Map.of(), Map.of(), Map.of());

	private static final Logger logger = LoggerFactory.getLogger(MethodLimits.class);

	private static final Pattern SEPARATORS = Pattern.compile("[-._]");

	public Limit limit(BeanMethod method) {
		Limit declared = method.limit();
		return new Limit(method.name(), find(this.atOnce, method).orElse(declared.atOnce()),
				find(this.perSecond, method).orElse(declared.perSecond()));
	}

	public LimitKeys keyLimit(BeanMethod method) {
		LimitKeys declared = method.keyLimit();
		return new LimitKeys(method.name(), declared.path(), find(this.perKey, method).orElse(declared.most()));
	}

	/**
	 * The first match counts, because Spring lists the source with the highest precedence
	 * first.
	 */
	static <T> Optional<T> find(Map<String, T> limits, BeanMethod method) {
		return limits.entrySet()
			.stream()
			.filter((one) -> names(one.getKey(), method))
			.map(Map.Entry::getValue)
			.findFirst();
	}

	/** The name of an environment variable keeps neither case nor hyphens. */
	static boolean names(String name, BeanMethod method) {
		return SEPARATORS.matcher(name)
			.replaceAll("")
			.equalsIgnoreCase(SEPARATORS.matcher(method.name()).replaceAll(""));
	}

	/**
	 * Checks them. An unknown name is no error, because another profile or release may
	 * have the method.
	 * @throws IllegalArgumentException if one can't be used
	 */
	public void check(Collection<BeanMethod> methods) {
		Map.of("at-once", this.atOnce, "per-second", this.perSecond, "per-key", this.perKey)
			.forEach((kind, limits) -> limits.forEach((name, most) -> check(kind + "." + name, name, most, methods)));
		for (BeanMethod method : methods) {
			if (keyLimit(method).most() > 0 && method.keyLimit().most() == 0) {
				throw new IllegalArgumentException(
						"The limit per-key.%s needs a key. Set perKey and key in the method's @Durable"
							.formatted(method.name()));
			}
		}
	}

	private static void check(String limit, String name, int most, Collection<BeanMethod> methods) {
		if (most < 0) {
			throw new IllegalArgumentException("The limit %s can't be %s. Use 0 for no limit".formatted(limit, most));
		}
		if (methods.stream().noneMatch((method) -> names(name, method))) {
			logger.warn("The limit {} has no effect, because no durable method has this name. The names are {}", limit,
					methods.stream().map(BeanMethod::name).sorted().toList());
		}
	}

}
