package io.omnipaxos.boot.test;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Warns of the annotations of Spring's test framework, which does not start the nodes.
 * Otherwise, a test would use the real settings and beans unnoticed.
 */
final class IgnoredAnnotations {

	private static final Logger logger = LoggerFactory.getLogger(IgnoredAnnotations.class);

	private static final String CONTEXT = "org.springframework.test.context.";

	private static final String CLASSES = "List the configuration after the application"
			+ " in @OmniPaxosTest(classes = ...)";

	private static final String COMPUTED = "Use @OmniPaxosTest(properties = ...),"
			+ " or pass computed values to TestCluster.start";

	/** It is on {@code MockitoBean} and all of its relatives. */
	private static final String OVERRIDE = CONTEXT + "bean.override.BeanOverride";

	private static final Map<String, String> REMEDIES = Map.ofEntries(
			Map.entry(CONTEXT + "ActiveProfiles", "Use @OmniPaxosTest(properties = \"spring.profiles.active=...\")"),
			Map.entry(CONTEXT + "TestPropertySource", "Use @OmniPaxosTest(properties = ...)"),
			Map.entry(CONTEXT + "DynamicPropertySource", COMPUTED),
			Map.entry("org.springframework.boot.testcontainers.service.connection.ServiceConnection", COMPUTED),
			Map.entry(OVERRIDE, "Declare a @Primary bean in a @TestConfiguration. " + CLASSES),
			Map.entry(CONTEXT + "ContextConfiguration", CLASSES),
			Map.entry("org.springframework.context.annotation.Import", CLASSES));

	private IgnoredAnnotations() {
	}

	/** Checks a class and its members, with inherited and composed annotations. */
	static void warnOfThoseIn(Class<?> test) {
		String name = ClassUtils.getShortName(test);
		List<String> warnings = new ArrayList<>(warningsFor(test, name));
		ReflectionUtils.doWithFields(test,
				(field) -> warnings.addAll(warningsFor(field, name + "." + field.getName())));
		List<Class<?>> types = new ArrayList<>(ClassUtils.getAllInterfacesForClassAsSet(test));
		types.add(test);
		for (Class<?> type : types) {
			ReflectionUtils.doWithMethods(type,
					(method) -> warnings.addAll(warningsFor(method, name + "." + method.getName())));
		}
		warnings.stream().distinct().forEach(logger::warn);
	}

	private static List<String> warningsFor(AnnotatedElement element, String place) {
		return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY)
			.stream()
			.filter((annotation) -> REMEDIES.containsKey(annotation.getType().getName()))
			.map((annotation) -> "%s on %s has no effect on the nodes of @OmniPaxosTest. %s"
				.formatted(nameOf(annotation), place, REMEDIES.get(annotation.getType().getName())))
			.toList();
	}

	/** Also names the composed annotations that have it. */
	private static String nameOf(MergedAnnotation<?> annotation) {
		return annotation.getMetaTypes()
			.stream()
			.filter((type) -> !type.getName().equals(OVERRIDE))
			.map((type) -> "@" + type.getSimpleName())
			.reduce((outer, inner) -> inner + " in " + outer)
			.orElseThrow();
	}

}
