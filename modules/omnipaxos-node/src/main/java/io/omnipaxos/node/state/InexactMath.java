package io.omnipaxos.node.state;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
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

	private static final int MAGIC_AND_VERSION = 8;

	private InexactMath() {
	}

	/** Returns the names of such methods that a class calls. */
	static SortedSet<String> calledBy(Class<?> type) {
		String file = type.getName().substring(type.getName().lastIndexOf('.') + 1) + ".class";
		try (InputStream code = type.getResourceAsStream(file)) {
			return (code != null) ? calledIn(new DataInputStream(code)) : new TreeSet<>();
		}
		catch (IOException ex) {
			throw new IllegalStateException("Can't read the code of " + type.getName(), ex);
		}
	}

	/**
	 * The format of class files is in chapter 4.4 of the JVM specification: a method is a
	 * pair of a class and a name with its type, each of which is a constant as well.
	 */
	private static SortedSet<String> calledIn(DataInputStream code) throws IOException {
		code.skipNBytes(MAGIC_AND_VERSION);
		int count = code.readUnsignedShort();
		String[] texts = new String[count];
		int[][] references = new int[count][];
		boolean[] methods = new boolean[count];
		for (int i = 1; i < count; i++) {
			int tag = code.readUnsignedByte();
			switch (tag) {
				case 1 -> texts[i] = code.readUTF();
				case 7, 8, 16, 19, 20 -> references[i] = new int[] { code.readUnsignedShort() };
				case 15 -> code.skipNBytes(3);
				case 3, 4 -> code.skipNBytes(4);
				case 5, 6 -> {
					code.skipNBytes(8);
					// Long and double constants take two entries.
					i++;
				}
				default -> {
					references[i] = new int[] { code.readUnsignedShort(), code.readUnsignedShort() };
					methods[i] = tag == 10;
				}
			}
		}
		SortedSet<String> called = new TreeSet<>();
		for (int i = 1; i < count; i++) {
			if (methods[i] && "java/lang/Math".equals(texts[references[references[i][0]][0]])) {
				called.add(texts[references[references[i][1]][0]]);
			}
		}
		called.retainAll(METHODS);
		return called;
	}

}
