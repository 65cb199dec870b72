package io.omnipaxos.session;

import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.ResolvableType;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Finds the fields that Java serialization would drop or fail at. A container does not
 * serialize sessions, so an application may have had such fields for years.
 */
final class StoredFields {

	/** What Spring Security keeps in a session. It is optional, so these are texts. */
	private static final List<String> LOGINS = List.of("org.springframework.security.core.userdetails.UserDetails",
			"org.springframework.security.core.AuthenticatedPrincipal",
			"org.springframework.security.core.GrantedAuthority", "org.springframework.security.core.Authentication");

	private final ApplicationContext context;

	private final Set<Class<?>> seen = new HashSet<>();

	private final Set<String> obstacles = new TreeSet<>();

	private StoredFields(ApplicationContext context) {
		this.context = context;
	}

	/** Returns the application's classes that describe a login. */
	static List<Class<?>> logins(ApplicationContext context) {
		ClassLoader classes = context.getClassLoader();
		if (!AutoConfigurationPackages.has(context) || !ClassUtils.isPresent(LOGINS.get(0), classes)) {
			return List.of();
		}
		var scanner = new ClassPathScanningCandidateComponentProvider(false, context.getEnvironment());
		scanner.setResourceLoader(context);
		LOGINS.forEach((name) -> scanner
			.addIncludeFilter(new AssignableTypeFilter(ClassUtils.resolveClassName(name, classes))));
		return AutoConfigurationPackages.get(context)
			.stream()
			.flatMap((name) -> scanner.findCandidateComponents(name).stream())
			.map((found) -> String.valueOf(found.getBeanClassName()))
			.filter((name) -> ClassUtils.isPresent(name, classes))
			.<Class<?>>map((name) -> ClassUtils.resolveClassName(name, classes))
			.distinct()
			.toList();
	}

	/**
	 * Returns the names of the classes that must become serializable for one to be stored
	 * whole.
	 */
	static Set<String> obstacles(Class<?> type, ApplicationContext context) {
		StoredFields fields = new StoredFields(context);
		fields.visit(type);
		return fields.obstacles;
	}

	/** Returns the superclasses whose fields are silently left out. */
	static List<String> droppedSuperclasses(Class<?> type) {
		return JavaSerialization.writesItself(type) ? List.of() : hierarchy(type).skip(1)
			.filter((parent) -> !Serializable.class.isAssignableFrom(parent) && fields(parent).findAny().isPresent())
			.map(Class::getName)
			.toList();
	}

	private void visit(Class<?> type) {
		if (type.isEnum() || !this.seen.add(type) || JavaSerialization.writesItself(type)) {
			return;
		}
		// An interface or an abstract class says nothing about the class of the value.
		if (!Serializable.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers())
				&& type != Object.class) {
			this.obstacles.add(type.getName());
		}
		this.obstacles.addAll(droppedSuperclasses(type));
		hierarchy(type).flatMap(StoredFields::fields)
			.forEach((field) -> visitValue(ResolvableType.forField(field, type)));
	}

	private void visitValue(ResolvableType value) {
		Class<?> type = value.toClass();
		if (type.isArray()) {
			visitValue(value.getComponentType());
		}
		else if (isOfTheJdk(type) && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))) {
			Stream.of(value.getGenerics()).forEach(this::visitValue);
		}
		// A bean is stored by its name.
		else if (this.context.getBeanNamesForType(type, false, false).length == 0) {
			visit(type);
		}
	}

	private static Stream<Class<?>> hierarchy(Class<?> type) {
		return Stream.<Class<?>>iterate(type, (next) -> next != null && !isOfTheJdk(next), Class::getSuperclass);
	}

	private static boolean isOfTheJdk(Class<?> type) {
		return type.getName().startsWith("java.");
	}

	private static Stream<Field> fields(Class<?> type) {
		return Stream.of(type.getDeclaredFields())
			.filter((field) -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0);
	}

}
