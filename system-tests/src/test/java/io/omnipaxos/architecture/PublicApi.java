package io.omnipaxos.architecture;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Types that other programs can use, with their public and protected members, in the
 * format of {@code javap}. The components of a record count as one more member.
 *
 * @param types types by name
 */
record PublicApi(Map<String, Type> types) {

	private static final Pattern HEADER = Pattern.compile("^public .*?(?:class|interface) ([\\w.$]+).*");

	/** Keywords that may be added or removed without an effect on users. */
	private static final Pattern LOOSE = Pattern
		.compile("\\b(abstract|default|final|synchronized|native|transient|volatile) ");

	private static final Pattern INSTANCE_FIELD = Pattern.compile("private final ([^(\\n]+);");

	private static final Pattern OF_EVERY_OBJECT = Pattern
		.compile("public .*\\b(equals\\(java.lang.Object\\)|(hashCode|toString)\\(\\));");

	/** Reads the result of {@link #toString}, or the output of {@code javap}. */
	static PublicApi parse(String text) {
		Map<String, Type> types = new TreeMap<>();
		Type type = null;
		for (String line : text.lines().toList()) {
			// The javap of Java 17 prints some exceptions with slashes.
			String stripped = line.replace(" {", "").replace('/', '.').strip();
			if (line.startsWith(" ") || line.startsWith("\t")) {
				if (type != null && !OF_EVERY_OBJECT.matcher(stripped).matches()) {
					type.members().add(stripped);
				}
			}
			else if (!line.startsWith("}") && !line.startsWith("Compiled from") && !line.isBlank()) {
				type = HEADER.matcher(stripped).matches() ? new Type(stripped, new TreeSet<>()) : null;
				if (type != null) {
					types.put(type.name(), type);
				}
			}
		}
		return new PublicApi(types);
	}

	/**
	 * Returns the public API of compiled classes, without types that are nested
	 * elsewhere.
	 */
	static PublicApi of(String classPath, Collection<String> classes) {
		PublicApi all = parse(javap("-protected", classPath, classes));
		PublicApi api = new PublicApi(all.types.entrySet()
			.stream()
			.filter((type) -> all.isReachable(type.getKey()))
			.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (a, b) -> a, TreeMap::new)));
		api.types.values()
			.stream()
			.filter((type) -> type.parents().contains(Record.class.getName()))
			.forEach((type) -> type.members().add(componentsOf(type.name(), classPath)));
		return api;
	}

	/** The instance fields of a record are its components, in their order. */
	private static String componentsOf(String record, String classPath) {
		return INSTANCE_FIELD.matcher(javap("-private", classPath, List.of(record)))
			.results()
			.map((field) -> field.group(1))
			.collect(Collectors.joining(", ", "components (", ")"));
	}

	private static String javap(String visibility, String classPath, Collection<String> classes) {
		List<String> command = new ArrayList<>(List.of(visibility, "-cp", classPath));
		command.addAll(classes);
		StringWriter printed = new StringWriter();
		PrintWriter out = new PrintWriter(printed);
		int result = ToolProvider.findFirst("javap").orElseThrow().run(out, out, command.toArray(String[]::new));
		if (result != 0) {
			throw new IllegalStateException(printed.toString());
		}
		return printed.toString();
	}

	private boolean isReachable(String name) {
		int nested = name.lastIndexOf('$');
		return this.types.containsKey(name) && (nested < 0 || isReachable(name.substring(0, nested)));
	}

	PublicApi and(PublicApi other) {
		Map<String, Type> union = new TreeMap<>(this.types);
		other.types.forEach((name, type) -> union.merge(name, type, Type::and));
		return new PublicApi(union);
	}

	/**
	 * Returns what a program for the {@code released} API would miss here, with one
	 * sentence for each.
	 */
	List<String> breaksOf(PublicApi released) {
		return released.types.values().stream().flatMap(this::breaksOf).toList();
	}

	private Stream<String> breaksOf(Type released) {
		Type today = this.types.get(released.name());
		if (today == null) {
			return Stream.of(released.name() + " is gone");
		}
		Set<String> members = membersOf(released.name());
		Stream<String> missing = released.members()
			.stream()
			.filter((member) -> !members.contains(plain(member)))
			.map((member) -> "%s lacks: %s".formatted(released.name(), member));
		Set<String> known = released.members().stream().map(PublicApi::plain).collect(Collectors.toSet());
		Stream<String> demanded = today.members()
			.stream()
			.filter((member) -> member.contains(" abstract ") && !known.contains(plain(member)) && today.isOpen())
			.map((member) -> "%s demands of those who implement it: %s".formatted(released.name(), member));
		return Stream.of(today.breaksOf(released, ancestorsOf(released.name())), missing, demanded)
			.flatMap((breaks) -> breaks);
	}

	/** Returns all types to which a type can be assigned. */
	private Set<String> ancestorsOf(String name) {
		Type type = this.types.get(name);
		Set<String> ancestors = new TreeSet<>((type != null) ? type.parents() : Set.of());
		List.copyOf(ancestors).forEach((parent) -> ancestors.addAll(ancestorsOf(parent)));
		return ancestors;
	}

	/** Returns all members that can be called on a type, including inherited ones. */
	private Set<String> membersOf(String name) {
		Type type = this.types.get(name);
		if (type == null) {
			return Set.of();
		}
		Set<String> members = type.members().stream().map(PublicApi::plain).collect(Collectors.toSet());
		type.parents().forEach((parent) -> members.addAll(membersOf(parent)));
		return members;
	}

	private static String plain(String member) {
		return LOOSE.matcher(member).replaceAll("").replaceFirst("^protected ", "public ");
	}

	@Override
	public String toString() {
		return this.types.values().stream().map(Type::toString).collect(Collectors.joining("\n"));
	}

	/**
	 * One type.
	 *
	 * @param header its declaration, without the brace
	 * @param members its own members
	 */
	record Type(String header, Set<String> members) {

		String name() {
			return HEADER.matcher(this.header).replaceFirst("$1");
		}

		/** Returns the names of its supertypes. */
		Set<String> parents() {
			String parents = this.header.replaceFirst(".*?(?= (extends|implements) |$)", "");
			while (parents.contains("<")) {
				parents = parents.replaceAll("<[^<>]*>", "");
			}
			return Pattern.compile("[\\w$]+(\\.[\\w$]+)+")
				.matcher(parents)
				.results()
				.map((parent) -> parent.group())
				.collect(Collectors.toSet());
		}

		/** Returns whether other programs can implement or extend it. */
		boolean isOpen() {
			try {
				return !this.header.contains("java.lang.annotation.Annotation")
						&& !Class.forName(name(), false, PublicApi.class.getClassLoader()).isSealed();
			}
			catch (ClassNotFoundException ex) {
				throw new IllegalStateException("Not on the class path of this test: " + name(), ex);
			}
		}

		Type and(Type other) {
			Set<String> union = new TreeSet<>(this.members);
			union.addAll(other.members);
			return new Type(other.header, union);
		}

		Stream<String> breaksOf(Type released, Set<String> ancestors) {
			Stream<String> parents = released.parents()
				.stream()
				.filter((parent) -> !ancestors.contains(parent))
				.map((parent) -> "%s is no %s any more".formatted(name(), parent));
			Stream<String> closed = Stream.of(" final ", " abstract ")
				.filter((word) -> this.header.contains(word) && !released.header.contains(word))
				.map((word) -> "%s has become%s".formatted(name(), word.stripTrailing()));
			return Stream.concat(parents, closed);
		}

		@Override
		public String toString() {
			return this.header + "\n"
					+ this.members.stream().map((member) -> "\t" + member + "\n").collect(Collectors.joining());
		}

	}

}
