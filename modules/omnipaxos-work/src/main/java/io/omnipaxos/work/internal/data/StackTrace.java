package io.omnipaxos.work.internal.data;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.omnipaxos.work.internal.base.Texts;
import org.jspecify.annotations.Nullable;

/**
 * Where an exception and its causes were thrown. It has no messages, so that the works
 * which fail at one place share it.
 *
 * @param line the application's line that is closest to the root cause
 * @param frames the lines of each exception, the root cause last
 */
public record StackTrace(@Nullable String line, List<List<String>> frames) {

	/** So many frames are kept of the libraries that the application has called. */
	private static final int TOP_FRAMES = 8;

	private static final int MAX_LINES = 30;

	private static final int MAX_FRAME = 300;

	private static final String LIBRARY = "io.omnipaxos.";

	/**
	 * Returns the trace of an exception and its causes.
	 * @param bean class with the durable method
	 */
	public static StackTrace of(List<Throwable> causes, Class<?> bean) {
		Predicate<StackTraceElement> own = application(bean);
		List<List<StackTraceElement>> stacks = causes.stream().map((one) -> List.of(one.getStackTrace())).toList();
		String line = stacks.stream()
			.flatMap((stack) -> stack.stream().filter(own).limit(1))
			.reduce((outer, inner) -> inner)
			.or(() -> stacks.get(stacks.size() - 1).stream().findFirst())
			.map(StackTrace::describe)
			.orElse(null);
		return new StackTrace(line, stacks.stream().map((stack) -> shorten(stack, own)).toList());
	}

	/** The application's classes share a domain, such as {@code com.example}. */
	private static Predicate<StackTraceElement> application(Class<?> bean) {
		String name = bean.getNestHost().getName();
		String domain = domain(name);
		Predicate<String> own = domain.equals(LIBRARY) ? (type) -> type.startsWith(name)
				: domain.isEmpty() ? (type) -> domain(type).isEmpty() : (type) -> type.startsWith(domain);
		return (frame) -> own.test(frame.getClassName()) && !frame.getClassName().contains("$$");
	}

	private static String domain(String type) {
		int first = type.indexOf('.');
		return type.substring(0, Math.max(first, type.indexOf('.', first + 1)) + 1);
	}

	private static List<String> shorten(List<StackTraceElement> stack, Predicate<StackTraceElement> own) {
		List<String> lines = new ArrayList<>();
		long top = stack.stream().limit(TOP_FRAMES).takeWhile(own.negate()).count();
		int omitted = 0;
		for (int depth = 0; depth < stack.size(); depth++) {
			StackTraceElement frame = stack.get(depth);
			if (lines.size() < MAX_LINES && (depth < top || own.test(frame))) {
				addOmitted(lines, omitted);
				omitted = 0;
				lines.add("at " + describe(frame));
			}
			else {
				omitted++;
			}
		}
		addOmitted(lines, omitted);
		return List.copyOf(lines);
	}

	private static void addOmitted(List<String> lines, int frames) {
		if (frames > 0) {
			lines.add("... %s more".formatted(frames));
		}
	}

	/** Leaves out the class loader and the module. */
	private static String describe(StackTraceElement frame) {
		return Texts.cut(new StackTraceElement(frame.getClassName(), frame.getMethodName(), frame.getFileName(),
				frame.getLineNumber())
			.toString(), MAX_FRAME);
	}

	String key() {
		return Texts.digest(this.line + this.frames);
	}

	int length() {
		return this.frames.stream().flatMap(List::stream).mapToInt(String::length).sum();
	}

}
