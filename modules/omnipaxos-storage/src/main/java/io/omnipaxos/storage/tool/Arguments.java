package io.omnipaxos.storage.tool;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A command line. Its methods throw an {@link IllegalArgumentException} that explains a
 * mistake.
 *
 * @param words the command and its arguments
 * @param options values by the names of the options, which may be anywhere in the line
 */
record Arguments(List<String> words, Map<String, String> options) {

	static final String CLUSTER = "--cluster";

	static final String NODE = "--node";

	static final String REPLACE = "--replace";

	static final String ALONE = "--alone";

	static final String MEMORY = "--memory";

	static final String PARTIAL = "--partial";

	static final String CONFIRM = "--confirm";

	private static final Set<String> WITH_VALUE = Set.of(CLUSTER, NODE, CONFIRM);

	/** Accepts {@code --cluster=shop} and {@code --cluster shop}. */
	static Arguments of(String... typed) {
		List<String> words = new ArrayList<>();
		Map<String, String> options = new LinkedHashMap<>();
		Deque<String> rest = new ArrayDeque<>(List.of(typed));
		while (!rest.isEmpty()) {
			String word = rest.remove();
			if (!word.startsWith("--")) {
				words.add(word);
				continue;
			}
			String[] option = word.split("=", 2);
			boolean needsValue = WITH_VALUE.contains(option[0]);
			boolean follows = needsValue && option.length == 1 && !rest.isEmpty() && !rest.element().startsWith("--");
			String value = follows ? rest.remove() : (option.length == 2) ? option[1] : "";
			if (value.isBlank() == needsValue) {
				throw new IllegalArgumentException(
						"The option %s %s".formatted(option[0], needsValue ? "needs a value" : "takes no value"));
			}
			options.put(option[0], value.strip());
		}
		return new Arguments(words, options);
	}

	/** Returns whether this is a command with that many arguments. */
	boolean is(String command, int arguments) {
		return this.words.size() == arguments + 1 && this.words.get(0).equals(command);
	}

	/** Returns whether this is a command with one or more sources, and a target. */
	boolean isWithSources(String command) {
		return this.words.size() > 2 && this.words.get(0).equals(command);
	}

	/** Returns all arguments but the last. */
	List<String> sources() {
		return this.words.subList(1, this.words.size() - 1);
	}

	/** Returns the last argument. */
	String target() {
		return this.words.get(this.words.size() - 1);
	}

	/** Returns an argument, counted from 1. */
	String get(int number) {
		return this.words.get(number);
	}

	/** Refuses all other options, as they would have no effect. */
	void allow(String... allowed) {
		for (String option : this.options.keySet()) {
			if (!List.of(allowed).contains(option)) {
				throw new IllegalArgumentException("With these arguments, '%s' has no option %s%s".formatted(get(0),
						option, (allowed.length > 0) ? ", only " + String.join(", ", allowed) : ""));
			}
		}
	}

	boolean has(String option) {
		return this.options.containsKey(option);
	}

	@Nullable String cluster() {
		String typed = this.options.get(CLUSTER);
		if (typed != null && !typed.matches("[A-Za-z0-9._-]{1,64}")) {
			throw new IllegalArgumentException(
					("'%s' is not the name of a cluster, which has 1 to 64 letters (A-Z and a-z), digits, dots,"
							+ " underscores and hyphens. Use the one that health shows as 'cluster'")
						.formatted(typed));
		}
		return typed;
	}

	/** Returns the node that gets the logs. */
	NodeId node() {
		String typed = this.options.getOrDefault(NODE, "1");
		if (!typed.matches("[1-9][0-9]{0,17}")) {
			throw new IllegalArgumentException("%s needs a node ID such as 1, and not '%s'".formatted(NODE, typed));
		}
		return new NodeId(Long.parseLong(typed));
	}

}
