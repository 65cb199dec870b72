package io.omnipaxos.node.state;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds calls of those methods of {@link Math} whose last bit may depend on the
 * processor, in the references of a class file.
 */
final class InexactMath {

	private static final Set<String> METHODS = Set.of("sin", "cos", "tan", "asin", "acos", "atan", "atan2", "sinh",
			"cosh", "tanh", "exp", "expm1", "log", "log10", "log1p", "pow", "cbrt", "hypot");

	private InexactMath() {
	}

	/** Returns the names of such methods that a class calls. */
	static SortedSet<String> calledBy(Class<?> type) {
		String file = type.getName().substring(type.getName().lastIndexOf('.') + 1) + ".class";
		try (InputStream code = type.getResourceAsStream(file)) {
			return (code != null) ? calledIn(ClassFile.of().parse(code.readAllBytes())) : new TreeSet<>();
		}
		catch (IOException ex) {
			throw new IllegalStateException("Can't read the code of " + type.getName(), ex);
		}
	}

	private static SortedSet<String> calledIn(ClassModel code) {
		SortedSet<String> called = new TreeSet<>();
		for (PoolEntry constant : code.constantPool()) {
			if (constant instanceof MethodRefEntry method && method.owner().name().equalsString("java/lang/Math")) {
				called.add(method.name().stringValue());
			}
		}
		called.retainAll(METHODS);
		return called;
	}

}
