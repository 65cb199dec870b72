package io.omnipaxos.work.internal.method;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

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

	private static final Set<String> WAITS = Set.of("await", "next");

	/** Generic functions can get the steps without saying so. */
	private static final Set<String> FUNCTIONS = Set.of("apply", "accept", "invoke");

	private static final ClassValue<Map<String, Set<Class<?>>>> FOUND = new ClassValue<>() {

		@Override
		protected Map<String, Set<Class<?>>> computeValue(Class<?> type) {
			try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
				return (file != null) ? find(ClassFile.of().parse(file.readAllBytes()), type) : UNCERTAIN;
			}
			catch (IOException | IllegalArgumentException | ClassNotFoundException | LinkageError ex) {
				logger.debug("Early answers to the workflows of {} are not checked", type, ex);
				return UNCERTAIN;
			}
		}

	};

	private DeclaredTypes() {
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

	@SuppressWarnings("MixedMutabilityReturnType")
	private static Map<String, Set<Class<?>>> find(ClassModel file, Class<?> own) throws ClassNotFoundException {
		Map<String, Set<Class<?>>> found = new HashMap<>();
		if (!mentionsSteps(file)) {
			return found;
		}
		for (MethodModel method : file.methods()) {
			List<Instruction> code = method.code()
				.stream()
				.flatMap(CodeModel::elementStream)
				.filter(Instruction.class::isInstance)
				.map(Instruction.class::cast)
				.toList();
			if (!addWaits(code, own, found)) {
				return UNCERTAIN;
			}
		}
		return found;
	}

	private static boolean mentionsSteps(ClassModel file) {
		return StreamSupport.stream(file.constantPool().spliterator(), false)
			.anyMatch((constant) -> constant instanceof Utf8Entry text && mentions(text, Steps.class));
	}

	/**
	 * Adds the waits of one method. A call has the last class that was loaded before it,
	 * and the name directly before that.
	 * @return whether the types of all waits are known
	 */
	private static boolean addWaits(List<Instruction> code, Class<?> own, Map<String, Set<Class<?>>> found)
			throws ClassNotFoundException {
		Map.Entry<String, String> loaded = null;
		for (int at = 0; at < code.size(); at++) {
			String type = classOf(code.get(at));
			MemberRefEntry member = memberOf(code.get(at));
			if (type != null) {
				loaded = isAlternative(code, at) ? null : Map.entry(nameBefore(code, at), type);
			}
			else if (member != null) {
				if (mayPassSteps(member, own) || (isWait(member) && loaded == null)) {
					return false;
				}
				if (isWait(member) && loaded != null) {
					found.computeIfAbsent(loaded.getKey(), (first) -> new HashSet<>())
						.add(Class.forName(loaded.getValue(), false, own.getClassLoader()));
				}
				loaded = mentions(member.type(), Class.class) ? null : loaded;
			}
		}
		return true;
	}

	private static String nameBefore(List<Instruction> code, int at) {
		return (at > 0 && code.get(at - 1) instanceof LoadConstantInstruction load
				&& load.constantEntry() instanceof StringEntry name && !isAlternative(code, at - 1))
						? name.stringValue() : ANY_NAME;
	}

	/** A jump precedes the last value of a conditional expression. */
	private static boolean isAlternative(List<Instruction> code, int at) {
		return at > 0 && code.get(at - 1).opcode() == Opcode.GOTO;
	}

	private static boolean isWait(MemberRefEntry member) {
		return nameOf(member.owner()).equals(Steps.class.getName()) && WAITS.contains(member.name().stringValue());
	}

	private static boolean mayPassSteps(MemberRefEntry member, Class<?> own) {
		String owner = nameOf(member.owner());
		return !owner.equals(Steps.class.getName()) && !owner.equals(own.getName())
				&& (mentions(member.type(), Steps.class) || FUNCTIONS.contains(member.name().stringValue()));
	}

	/** Returns the field or method that an instruction uses. */
	private static @Nullable MemberRefEntry memberOf(Instruction instruction) {
		return switch (instruction) {
			case FieldInstruction access -> access.field();
			case InvokeInstruction call -> call.method();
			default -> null;
		};
	}

	/** The compiler writes {@code int.class} as {@code Integer.TYPE}. */
	private static @Nullable String classOf(Instruction instruction) {
		if (instruction instanceof LoadConstantInstruction load && load.constantEntry() instanceof ClassEntry literal) {
			return nameOf(literal);
		}
		return (instruction instanceof FieldInstruction access && access.name().equalsString("TYPE")
				&& nameOf(access.owner()).startsWith("java.lang.")) ? nameOf(access.owner()) : null;
	}

	private static boolean mentions(Utf8Entry descriptor, Class<?> type) {
		return descriptor.stringValue().contains(type.descriptorString());
	}

	private static String nameOf(ClassEntry type) {
		return type.asInternalName().replace('/', '.');
	}

}
