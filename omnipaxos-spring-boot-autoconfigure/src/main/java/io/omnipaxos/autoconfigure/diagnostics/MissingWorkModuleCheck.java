package io.omnipaxos.autoconfigure.diagnostics;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.util.ClassUtils;

/**
 * Refuses methods with {@code @Durable} in an application without {@code omnipaxos-work}.
 * Reflection hides an annotation whose class is missing, so this reads the class files.
 * It is no bean of the node, as such an application may have none.
 */
final class MissingWorkModuleCheck implements ApplicationListener<ApplicationStartedEvent> {

	private static final Logger logger = LoggerFactory.getLogger(MissingWorkModuleCheck.class);

	private static final String DURABLE = "io.omnipaxos.work.Durable";

	@Override
	public void onApplicationEvent(ApplicationStartedEvent event) {
		if (ClassUtils.isPresent(DURABLE, event.getApplicationContext().getClassLoader())) {
			return;
		}
		ConfigurableListableBeanFactory beans = event.getApplicationContext().getBeanFactory();
		Stream.of(beans.getBeanDefinitionNames())
			.flatMap((bean) -> typeOf(bean, beans))
			.flatMap(MissingWorkModuleCheck::withSupertypes)
			.filter((type) -> Stream.of("java.", "org.springframework.").noneMatch(type.getName()::startsWith))
			.distinct()
			.forEach(MissingWorkModuleCheck::check);
	}

	/** Looks behind proxies, and creates no bean. */
	private static Stream<Class<?>> typeOf(String bean, ConfigurableListableBeanFactory beans) {
		try {
			return Stream.ofNullable(beans.containsSingleton(bean) && !beans.isFactoryBean(bean)
					? AutoProxyUtils.determineTargetClass(beans, bean) : beans.getType(bean, false));
		}
		catch (BeansException | IllegalStateException | LinkageError ex) {
			logger.debug("Can't tell the class of the bean '{}'", bean, ex);
			return Stream.empty();
		}
	}

	private static Stream<Class<?>> withSupertypes(Class<?> type) {
		Stream<Class<?>> direct = Stream.concat(Stream.ofNullable(type.getSuperclass()),
				Stream.of(type.getInterfaces()));
		return Stream.concat(Stream.of(type), direct.flatMap(MissingWorkModuleCheck::withSupertypes));
	}

	private static void check(Class<?> type) {
		DurableMethodFinder finder = new DurableMethodFinder();
		try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
			// A generated class has no file.
			if (file != null) {
				new ClassReader(file).accept(finder, ClassReader.SKIP_CODE);
			}
		}
		catch (IOException | RuntimeException ex) {
			logger.debug("Can't read the class file of {}", type.getName(), ex);
		}
		if (!finder.found.isEmpty()) {
			throw new IllegalStateException(("The @Durable methods %s of %s would run as ordinary ones, which don't"
					+ " survive a crash, because the module omnipaxos-work is missing. Remove the exclusion of"
					+ " io.omnipaxos:omnipaxos-work from your build")
				.formatted(finder.found, type.getName()));
		}
	}

	private static final class DurableMethodFinder extends ClassVisitor {

		private final Set<String> found = new TreeSet<>();

		DurableMethodFinder() {
			super(SpringAsmInfo.ASM_VERSION);
		}

		@Override
		public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
				String @Nullable [] exceptions) {
			return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {

				@Override
				public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
					if (Type.getType(annotation).getClassName().equals(DURABLE)) {
						DurableMethodFinder.this.found.add(name);
					}
					return null;
				}

			};
		}

	}

}
