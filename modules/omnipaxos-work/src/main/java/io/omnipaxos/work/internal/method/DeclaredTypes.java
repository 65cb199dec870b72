package io.omnipaxos.work.internal.method;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.work.Steps;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds calls such as {@code steps.await("approval", Boolean.class)} in a class file. A
 * method can't be run beyond its stored steps, so nothing else tells the type of an
 * answer that comes early. A class with a computed name may belong to any name. Nothing
 * is known if a class is computed, or if the steps may be passed to other classes.
 */
public final class DeclaredTypes {

	private static final Logger logger = LoggerFactory.getLogger(DeclaredTypes.class);

	/** Stands for computed names. No answer has this one. */
	private static final String ANY_NAME = "";

	/** Every value can be read as an object. */
	private static final Map<String, Set<Class<?>>> UNCERTAIN = Map.of(ANY_NAME, Set.of(Object.class));

	/** Generic functions can get the steps without saying so. */
	private static final Set<String> FUNCTIONS = Set.of("apply", "accept", "invoke");

	private static final ClassValue<Map<String, Set<Class<?>>>> FOUND = new ClassValue<>() {

		@Override
		protected Map<String, Set<Class<?>>> computeValue(Class<?> type) {
			try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
				return (file != null) ? new DeclaredTypes(file.readAllBytes()).find(type) : UNCERTAIN;
			}
			catch (IOException | ClassNotFoundException | LinkageError ex) {
				logger.debug("Early answers to the workflows of {} are not checked", type, ex);
				return UNCERTAIN;
			}
		}

	};

	// Tags of constants, and opcodes: chapters 4.4 and 6.5 of the JVM's specification.

	private static final int UTF8 = 1;

	private static final int CLASS = 7;

	private static final int STRING = 8;

	private static final int FIELD = 9;

	private static final int METHOD = 10;

	private static final int INTERFACE_METHOD = 11;

	private static final int LDC = 0x12;

	private static final int LDC_W = 0x13;

	private static final int GOTO = 0xa7;

	private static final int GETSTATIC = 0xb2;

	private static final int INVOKEINTERFACE = 0xb9;

	/** Bytes of the operand of an instruction that is looked for. */
	private static final int LOOK_AHEAD = 2;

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
				case 3, 4, FIELD, METHOD, INTERFACE_METHOD, 12, 17, 18 ->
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
	public static Set<Class<?>> of(BeanMethod method, String name) {
		List<Map<String, Set<Class<?>>>> found = BeanMethod.supertypes(method.type())
			.filter((type) -> type.getClassLoader() != null)
			.map(FOUND::get)
			.toList();
		if (found.contains(UNCERTAIN) || found.stream().noneMatch((types) -> types.containsKey(name))) {
			return Set.of();
		}
		return found.stream()
			.flatMap((types) -> Stream.of(name, ANY_NAME).flatMap((one) -> types.getOrDefault(one, Set.of()).stream()))
			.collect(Collectors.toSet());
	}

	/**
	 * A call has the last class that was loaded before it, and the name directly before
	 * that.
	 */
	@SuppressWarnings("MixedMutabilityReturnType")
	private Map<String, Set<Class<?>>> find(Class<?> own) throws ClassNotFoundException {
		Map<String, Set<Class<?>>> found = new HashMap<>();
		if (this.texts.values().stream().noneMatch((text) -> text.contains(Steps.class.descriptorString()))) {
			return found;
		}
		Map<Integer, String> namesByEnd = new HashMap<>();
		Map.Entry<String, String> loaded = null;
		for (int at = 0; at < this.code.limit() - LOOK_AHEAD; at++) {
			Constant name = operand(at, STRING);
			String type = classAt(at);
			Constant member = memberAt(at);
			if (name != null && !isAlternative(at)) {
				namesByEnd.put(at + ((unsigned(at) == LDC) ? 2 : 3), text(name));
			}
			else if (type != null && (namesByEnd.containsKey(at) || !isOperand(at))) {
				loaded = isAlternative(at) ? null : Map.entry(namesByEnd.getOrDefault(at, ANY_NAME), type);
			}
			else if (member != null) {
				if (mayPassSteps(member, own) || (isWait(member) && loaded == null)) {
					return UNCERTAIN;
				}
				if (isWait(member) && loaded != null) {
					found.computeIfAbsent(loaded.getKey(), (first) -> new HashSet<>())
						.add(Class.forName(loaded.getValue(), false, own.getClassLoader()));
				}
				loaded = descriptor(member).contains(Class.class.descriptorString()) ? null : loaded;
			}
		}
		return found;
	}

	/** The index of one of the first constants may look like an instruction. */
	private boolean isOperand(int at) {
		return at > 0 && unsigned(at - 1) == LDC;
	}

	/** A jump precedes the last value of a conditional expression. */
	private boolean isAlternative(int at) {
		return at >= 3 && unsigned(at - 3) == GOTO;
	}

	private boolean isWait(Constant member) {
		return className(member.first()).equals(Steps.class.getName())
				&& Set.of("await", "next").contains(memberName(member));
	}

	private boolean mayPassSteps(Constant member, Class<?> own) {
		String owner = className(member.first());
		return !owner.equals(Steps.class.getName()) && !owner.equals(own.getName())
				&& (descriptor(member).contains(Steps.class.descriptorString())
						|| FUNCTIONS.contains(memberName(member)));
	}

	/**
	 * Returns the field or method that an instruction uses. Their opcodes follow each
	 * other.
	 */
	private @Nullable Constant memberAt(int at) {
		Constant used = (unsigned(at) >= GETSTATIC && unsigned(at) <= INVOKEINTERFACE)
				? this.constants.get((int) this.code.getChar(at + 1)) : null;
		return (used != null && used.tag() >= FIELD && used.tag() <= INTERFACE_METHOD) ? used : null;
	}

	private String descriptor(Constant member) {
		Constant nameAndType = this.constants.get(member.second());
		return (nameAndType != null) ? this.texts.getOrDefault(nameAndType.second(), "") : "";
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
			case LDC_W, GETSTATIC -> this.constants.get((int) this.code.getChar(at + 1));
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
