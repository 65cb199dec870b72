package io.omnipaxos.work;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds calls such as {@code steps.await("approval", Boolean.class)} in a class file. A
 * method can't be run beyond its stored steps, so nothing else tells the type of an
 * answer that comes early. Calls whose name or class is computed are not found.
 */
final class DeclaredTypes {

	private static final Logger logger = LoggerFactory.getLogger(DeclaredTypes.class);

	private static final ClassValue<Map<String, Set<Class<?>>>> FOUND = new ClassValue<>() {

		@Override
		protected Map<String, Set<Class<?>>> computeValue(Class<?> type) {
			try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
				return (file != null) ? new DeclaredTypes(file.readAllBytes()).find(type.getClassLoader()) : Map.of();
			}
			catch (IOException | ClassNotFoundException | LinkageError ex) {
				logger.debug("Early answers to the workflows of {} are not checked", type, ex);
				return Map.of();
			}
		}

	};

	// Tags of constants, and opcodes: chapters 4.4 and 6.5 of the JVM's specification.

	private static final int UTF8 = 1;

	private static final int CLASS = 7;

	private static final int STRING = 8;

	private static final int FIELD = 9;

	private static final int INTERFACE_METHOD = 11;

	private static final int LDC = 0x12;

	private static final int LDC_W = 0x13;

	private static final int GETSTATIC = 0xb2;

	private static final int INVOKEINTERFACE = 0xb9;

	/** The longest sequence that is looked for has two instructions of three bytes. */
	private static final int LOOK_AHEAD = 6;

	private final Map<Integer, Constant> constants = new HashMap<>();

	private final Map<Integer, String> texts = new HashMap<>();

	/** What follows the constants, including the code of all methods. */
	private final ByteBuffer code;

	private DeclaredTypes(byte[] file) throws IOException {
		DataInputStream in = new DataInputStream(new ByteArrayInputStream(file));
		in.skipNBytes(Long.BYTES);
		int count = in.readUnsignedShort();
		int index = 1;
		while (index < count) {
			int tag = in.readUnsignedByte();
			switch (tag) {
				case UTF8 -> this.texts.put(index, in.readUTF());
				case CLASS, STRING -> this.constants.put(index, new Constant(tag, in.readUnsignedShort(), 0));
				case 3, 4, FIELD, 10, INTERFACE_METHOD, 12, 17, 18 ->
					this.constants.put(index, new Constant(tag, in.readUnsignedShort(), in.readUnsignedShort()));
				case 5, 6 -> in.skipNBytes(Long.BYTES);
				case 15 -> in.skipNBytes(3);
				case 16, 19, 20 -> in.skipNBytes(Short.BYTES);
				default -> throw new IOException("Unknown constant " + tag);
			}
			// A long and a double take two places.
			index += (tag == 5 || tag == 6) ? 2 : 1;
		}
		this.code = ByteBuffer.wrap(in.readAllBytes());
	}

	/** Returns the types with which a method may wait for a name: none if not known. */
	static Set<Class<?>> of(BeanMethod method, String name) {
		// Behind a proxy of an interface, only the class of the bean has the code.
		return Stream.of(method.type(), method.method().getDeclaringClass())
			.flatMap((type) -> FOUND.get(type).getOrDefault(name, Set.of()).stream())
			.collect(Collectors.toSet());
	}

	/** A call of {@link Steps} has the last name and class that were loaded before it. */
	private Map<String, Set<Class<?>>> find(ClassLoader loader) throws ClassNotFoundException {
		Map<String, Set<Class<?>>> found = new HashMap<>();
		Map.Entry<String, String> loaded = null;
		for (int at = 0; at < this.code.limit() - LOOK_AHEAD; at++) {
			Constant name = operand(at, STRING);
			String type = (name != null) ? classAt(at + ((unsigned(at) == LDC) ? 2 : 3)) : null;
			Constant called = operand(at, INTERFACE_METHOD);
			if (name != null && type != null) {
				loaded = Map.entry(text(name), type);
			}
			else if (called != null && className(called.first()).equals(Steps.class.getName())) {
				if (loaded != null && Set.of("await", "next").contains(memberName(called))) {
					found.computeIfAbsent(loaded.getKey(), (first) -> new HashSet<>())
						.add(Class.forName(loaded.getValue(), false, loader));
				}
				loaded = null;
			}
		}
		return found;
	}

	/** The compiler writes {@code int.class} as {@code Integer.TYPE}. */
	private @Nullable String classAt(int at) {
		Constant literal = operand(at, CLASS);
		if (literal != null) {
			return text(literal).replace('/', '.');
		}
		Constant field = operand(at, FIELD);
		return (field != null && memberName(field).equals("TYPE") && className(field.first()).startsWith("java.lang."))
				? className(field.first()) : null;
	}

	/** Returns the constant that an instruction uses, if it has this tag. */
	private @Nullable Constant operand(int at, int tag) {
		Constant constant = switch (unsigned(at)) {
			case LDC -> this.constants.get(unsigned(at + 1));
			case LDC_W, GETSTATIC, INVOKEINTERFACE -> this.constants.get((int) this.code.getChar(at + 1));
			default -> null;
		};
		return (constant != null && constant.tag() == tag) ? constant : null;
	}

	private int unsigned(int at) {
		return Byte.toUnsignedInt(this.code.get(at));
	}

	private String className(int index) {
		return text(this.constants.get(index)).replace('/', '.');
	}

	private String memberName(Constant member) {
		return text(this.constants.get(member.second()));
	}

	private String text(@Nullable Constant constant) {
		return (constant != null) ? this.texts.getOrDefault(constant.first(), "") : "";
	}

	/** An entry of the constant pool, with the indexes of those that it refers to. */
	private record Constant(int tag, int first, int second) {

	}

}
