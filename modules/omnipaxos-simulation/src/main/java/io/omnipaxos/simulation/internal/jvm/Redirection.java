package io.omnipaxos.simulation.internal.jvm;

import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * Redirects calls of classes to {@link Surroundings} if their results are not
 * deterministic. Only changes single instructions, so that loaded classes can be
 * redirected, too.
 */
final class Redirection implements ClassFileTransformer {

	private static final String SURROUNDINGS = "io/omnipaxos/simulation/internal/jvm/Surroundings";

	/** The simulator itself and the tests that run it are not redirected. */
	private static final List<String> REAL = List.of("io/omnipaxos/simulation/internal/jvm/", "net/bytebuddy/",
			"org/junit/", "org/apache/maven/", "java/", "jdk/", "sun/");

	/** Static methods with a replacement of the same name and type. */
	private static final Set<String> STATIC = Set.of("java/lang/System.nanoTime", "java/lang/System.currentTimeMillis",
			"java/lang/System.exit", "java/lang/Thread.sleep", "java/lang/Thread.onSpinWait",
			"java/util/UUID.randomUUID", "java/nio/file/Path.of",
			"java/util/concurrent/CompletableFuture.delayedExecutor");

	/** Instance methods whose replacement gets the object as its first argument. */
	private static final Set<String> VIRTUAL = Set.of("java/util/concurrent/CompletableFuture.orTimeout",
			"java/util/concurrent/CompletableFuture.completeOnTimeout", "java/lang/Thread.setDaemon");

	/** Seeds of the random numbers of threads. */
	private static final Set<String> SEEDS = Set.of("java/util/concurrent/atomic/AtomicLong.getAndAdd",
			"java/lang/Thread.threadId");

	/** Static fields whose values are replaced. */
	private static final Set<String> FIELDS = Set.of("java/util/ImmutableCollections.SALT32L",
			"java/util/ImmutableCollections.REVERSE", "java/util/concurrent/CompletableFuture.ASYNC_POOL",
			"io/omnipaxos/support/internal/threads/DaemonThread.POOL");

	/**
	 * Returns whether a class of the JDK reads the time, uses random numbers or creates
	 * threads.
	 */
	private static boolean isOfJdk(String type) {
		return type.startsWith("java/util/concurrent/") && !type.contains("ForkJoin")
				|| type.startsWith("java/util/ImmutableCollections") || type.startsWith("java/time/Clock");
	}

	static boolean concerns(@Nullable ClassLoader loader, String type) {
		return isOfJdk(type) || isOfApplication(loader, type);
	}

	private static boolean isOfApplication(@Nullable ClassLoader loader, String type) {
		return loader != null && !isOfRealWorld(type);
	}

	/** Returns whether real threads also use a class and its monitors. */
	static boolean isOfRealWorld(String type) {
		// Avoids lambdas, because their classes would be transformed here.
		for (String real : REAL) {
			if (type.startsWith(real)) {
				return true;
			}
		}
		return false;
	}

	@Override
	public byte @Nullable [] transform(@Nullable ClassLoader loader, @Nullable String type,
			@Nullable Class<?> redefined, @Nullable ProtectionDomain domain, byte[] bytes) {
		if (type == null || !concerns(loader, type)) {
			return null;
		}
		ClassReader reader = new ClassReader(bytes);
		ClassWriter writer = new ClassWriter(reader, 0);
		Visitor visitor = new Visitor(writer);
		reader.accept(visitor, 0);
		return visitor.changed ? writer.toByteArray() : null;
	}

	private static final class Visitor extends ClassVisitor {

		private boolean changed;

		private String superType = "";

		private String type = "";

		Visitor(ClassVisitor next) {
			super(Opcodes.ASM9, next);
		}

		@Override
		public void visit(int version, int access, String name, @Nullable String signature, @Nullable String superName,
				String @Nullable [] interfaces) {
			this.type = name;
			this.superType = (superName != null) ? superName : "";
			super.visit(version, access, name, signature, superName, interfaces);
		}

		@Override
		public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
				String @Nullable [] exceptions) {
			return new Method(super.visitMethod(access, name, descriptor, signature, exceptions),
					name.equals("<clinit>"));
		}

		private final class Method extends MethodVisitor {

			private final boolean initialises;

			Method(MethodVisitor next, boolean initialises) {
				super(Opcodes.ASM9, next);
				this.initialises = initialises;
			}

			@Override
			public void visitCode() {
				super.visitCode();
				if (this.initialises) {
					call("beginClass", "()V");
				}
			}

			@Override
			public void visitInsn(int opcode) {
				if (this.initialises && opcode == Opcodes.RETURN) {
					call("endClass", "()V");
				}
				super.visitInsn(opcode);
			}

			private void call(String method, String descriptor) {
				Visitor.this.changed = true;
				super.visitMethodInsn(Opcodes.INVOKESTATIC, SURROUNDINGS, method, descriptor, false);
			}

			@Override
			public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
				super.visitFieldInsn(opcode, owner, name, descriptor);
				if (opcode == Opcodes.GETSTATIC && FIELDS.contains(owner + "." + name)) {
					call(name.endsWith("POOL") ? "pool" : "setOrder", "(" + descriptor + ")" + descriptor);
				}
			}

			@Override
			public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
				String method = owner + "." + name;
				if (opcode == Opcodes.INVOKESTATIC && STATIC.contains(method)) {
					call(name, descriptor);
				}
				else if (opcode == Opcodes.INVOKEVIRTUAL && VIRTUAL.contains(method)) {
					call(name, "(L" + owner + ";" + descriptor.substring(1));
				}
				else if (method.equals("jdk/internal/misc/VM.getNanoTimeAdjustment")) {
					super.visitInsn(Opcodes.DUP2);
					super.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
					call("nanoTimeAdjustment", "(JJ)J");
				}
				else if (Visitor.this.type.equals("java/util/concurrent/ThreadLocalRandom") && SEEDS.contains(method)) {
					call(name, "(L" + owner + ";" + descriptor.substring(1));
				}
				else {
					super.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
					if (opcode == Opcodes.INVOKESPECIAL && name.equals("<init>")) {
						made(owner, descriptor);
					}
				}
			}

			/** Handles method references such as {@code System::nanoTime}. */
			@Override
			public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
				super.visitInvokeDynamicInsn(name, descriptor, bootstrap,
						Arrays.stream(arguments).map(this::redirected).toArray());
			}

			private Object redirected(Object argument) {
				if (argument instanceof Handle method && method.getTag() == Opcodes.H_INVOKESTATIC
						&& STATIC.contains(method.getOwner() + "." + method.getName())) {
					Visitor.this.changed = true;
					return new Handle(Opcodes.H_INVOKESTATIC, SURROUNDINGS, method.getName(), method.getDesc(), false);
				}
				return argument;
			}

			@Override
			public void visitMaxs(int stack, int locals) {
				super.visitMaxs(stack + 2, locals);
			}

			/**
			 * Replaces a new object, unless this is a constructor calling another one.
			 */
			private void made(String type, String descriptor) {
				if (type.equals(Visitor.this.superType)) {
					return;
				}
				switch (type) {
					case "java/lang/Thread" -> call("thread", "(Ljava/lang/Thread;)Ljava/lang/Thread;");
					case "java/util/concurrent/ForkJoinPool" ->
						call("pool", "(Ljava/util/concurrent/ForkJoinPool;)Ljava/util/concurrent/ForkJoinPool;");
					case "java/lang/ref/SoftReference" ->
						call("softReference", "(Ljava/lang/ref/SoftReference;)Ljava/lang/ref/SoftReference;");
					case "java/security/SecureRandom" ->
						call("secureRandom", "(Ljava/security/SecureRandom;)Ljava/security/SecureRandom;");
					case "java/util/Random" -> {
						if (descriptor.equals("()V")) {
							call("random", "(Ljava/util/Random;)Ljava/util/Random;");
						}
					}
					default -> {
					}
				}
			}

		}

	}

}
