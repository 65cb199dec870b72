package io.omnipaxos.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LineMap;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;

/**
 * The content of a Java file, read by the compiler's own parser.
 *
 * @param path file, relative to the root of the project
 * @param code its lines, with empty string literals
 * @param methods its methods and constructors
 * @param qualifiedNames names in its code that include their package
 * @param localTexts calls whose result depends on the language of the machine, such as
 * the digits of a number, or the upper case of a letter
 */
record JavaSource(Path path, List<String> code, List<Method> methods, List<String> qualifiedNames,
		List<String> localTexts) {

	private static final Pattern NUMBER = Pattern.compile("%[-#+0,(]*\\d*(\\.\\d+)?[defg]");

	/**
	 * A method or constructor.
	 *
	 * @param name {@code Type.method}
	 * @param lines number of lines, without its Javadoc
	 */
	record Method(String name, int lines) {
	}

	/** Returns the name of the file. */
	String name() {
		return this.path.getFileName().toString();
	}

	/** Parses files. */
	static List<JavaSource> parse(List<Path> files) {
		JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
		try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, Locale.ROOT,
				StandardCharsets.UTF_8)) {
			JavacTask task = (JavacTask) compiler.getTask(null, manager, null, List.of("-proc:none"), null,
					manager.getJavaFileObjectsFromPaths(files));
			SourcePositions positions = Trees.instance(task).getSourcePositions();
			List<JavaSource> sources = new ArrayList<>();
			for (CompilationUnitTree unit : task.parse()) {
				sources.add(of(unit, positions));
			}
			return sources;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static JavaSource of(CompilationUnitTree unit, SourcePositions positions) throws IOException {
		Path file = Project.root().relativize(Path.of(unit.getSourceFile().toUri()));
		String text = unit.getSourceFile().getCharContent(true).toString();
		JavaSource source = new JavaSource(file, withoutLiterals(text, unit, positions), new ArrayList<>(),
				new ArrayList<>(), new ArrayList<>());
		Scanner scanner = new Scanner(source, unit, positions);
		unit.getTypeDecls().forEach((type) -> type.accept(scanner, ""));
		return source;
	}

	private static List<String> withoutLiterals(String text, CompilationUnitTree unit, SourcePositions positions) {
		List<Tree> literals = new ArrayList<>();
		new LiteralScanner().scan(unit, literals);
		// The parser adds the annotations of a record component to several trees.
		NavigableMap<Long, Long> ends = new TreeMap<>();
		literals.forEach((literal) -> ends.put(positions.getStartPosition(unit, literal),
				positions.getEndPosition(unit, literal)));
		StringBuilder code = new StringBuilder(text);
		ends.descendingMap().forEach((start, end) -> code.replace(start.intValue(), end.intValue(), "\"\""));
		return code.toString().lines().toList();
	}

	/** Collects the string literals of a file, including text blocks. */
	private static final class LiteralScanner extends TreeScanner<Void, List<Tree>> {

		@Override
		public Void visitLiteral(LiteralTree literal, List<Tree> found) {
			if (literal.getKind() == Tree.Kind.STRING_LITERAL) {
				found.add(literal);
			}
			return super.visitLiteral(literal, found);
		}

	}

	/**
	 * Collects the content of a file; its parameter is the name of the enclosing type.
	 */
	private static final class Scanner extends TreeScanner<Void, String> {

		private final JavaSource source;

		private final CompilationUnitTree unit;

		private final SourcePositions positions;

		Scanner(JavaSource source, CompilationUnitTree unit, SourcePositions positions) {
			this.source = source;
			this.unit = unit;
			this.positions = positions;
		}

		@Override
		public Void visitClass(ClassTree type, String enclosing) {
			String name = type.getSimpleName().isEmpty() ? enclosing : type.getSimpleName().toString();
			for (Tree member : type.getMembers()) {
				if (member instanceof MethodTree method) {
					String called = method.getName().contentEquals("<init>") ? "new" : method.getName().toString();
					this.source.methods.add(new Method(name + "." + called, lines(method)));
				}
			}
			return super.visitClass(type, name);
		}

		private int lines(MethodTree method) {
			LineMap map = this.unit.getLineMap();
			long start = this.positions.getStartPosition(this.unit, method);
			long end = this.positions.getEndPosition(this.unit, method);
			return (end < 0) ? 0 : (int) (map.getLineNumber(end) - map.getLineNumber(start) + 1);
		}

		@Override
		public Void visitMethodInvocation(MethodInvocationTree call, String enclosing) {
			List<String> arguments = call.getArguments().stream().map(Tree::toString).toList();
			if (arguments.isEmpty() && call.getMethodSelect().toString().matches("(?s).*\\.to(Upper|Lower)Case")) {
				this.source.localTexts.add(call.toString());
			}
			if (!arguments.isEmpty() && arguments.get(0).equals("Locale.ROOT")) {
				// The second argument is the format, which may contain numbers.
				call.getArguments().stream().skip(2).forEach((argument) -> argument.accept(this, enclosing));
				return null;
			}
			return super.visitMethodInvocation(call, enclosing);
		}

		@Override
		public Void visitLiteral(LiteralTree literal, String enclosing) {
			if (literal.getValue() instanceof String text && NUMBER.matcher(text).find()) {
				this.source.localTexts.add(text);
			}
			return super.visitLiteral(literal, enclosing);
		}

		@Override
		public Void visitMemberSelect(MemberSelectTree select, String enclosing) {
			String name = select.toString();
			if (name.matches("(java|javax|jakarta|org|com|io|tools)\\.[a-z.]+\\.[A-Z]\\w*")) {
				this.source.qualifiedNames.add(name);
			}
			return super.visitMemberSelect(select, enclosing);
		}

	}

}
