package io.omnipaxos.session;

import java.lang.reflect.Proxy;
import java.util.List;

/**
 * The classes that attributes may consist of. Java serialization runs code of the classes
 * that the bytes name, so all others are refused. Immutable.
 */
final class AllowedClasses {

	/** Libraries whose objects ordinary applications keep in sessions. */
	private static final List<String> USUAL = List.of("java.sql", "javax.naming.ldap.LdapName", "jakarta.servlet",
			"org.springframework", "com.nimbusds", "net.minidev.json.JSONObject", "net.minidev.json.JSONArray",
			"org.hibernate.collection", "org.hibernate.proxy", "com.google.common.collect", "kotlin");

	/**
	 * Parts of the JDK and of Spring that call what the bytes say, or read more bytes.
	 */
	private static final List<String> DANGEROUS = List.of("java.lang.reflect", "sun.reflect",
			"java.security.SignedObject", "javax.crypto.SealedObject", "org.springframework.aop",
			"org.springframework.jndi", "org.springframework.transaction");

	private final List<String> configured;

	private final List<String> own;

	private final ClassValue<Boolean> decisions = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return decide(type);
		}

	};

	/**
	 * Creates the list.
	 * @param configured further packages or classes, or {@code *} for all
	 * @param application its packages. Their first two parts count, so that its other
	 * modules are allowed, too
	 */
	AllowedClasses(List<String> configured, List<String> application) {
		this.configured = configured.stream().map((name) -> name.strip().replaceFirst("\\.\\**$", "")).toList();
		this.own = application.stream().map((name) -> name.replaceFirst("^([^.]+\\.[^.]+)\\..*", "$1")).toList();
	}

	boolean contains(Class<?> type) {
		return this.decisions.get(type);
	}

	boolean isOfTheApplication(Class<?> type) {
		return isIn(this.own, type);
	}

	/** Returns what to do about a class that is not allowed. */
	static String adviceFor(Class<?> type) {
		return (isIn(DANGEROUS, type) || Proxy.isProxyClass(type))
				? "Reading it could run any code. Make the field that refers to it transient"
				: "Add its package to 'omnipaxos.session.allowed-packages'";
	}

	private boolean decide(Class<?> type) {
		if (type.isArray()) {
			return decide(type.getComponentType());
		}
		// Spring Security keeps the exception of a failed login, with all its causes.
		if (type.isInterface() || Enum.class.isAssignableFrom(type) || Throwable.class.isAssignableFrom(type)
				|| this.configured.contains("*") || isIn(this.configured, type)) {
			return true;
		}
		return !isIn(DANGEROUS, type)
				&& (type.getModule().equals(Object.class.getModule()) || isIn(USUAL, type) || isIn(this.own, type));
	}

	private static boolean isIn(List<String> names, Class<?> type) {
		String path = type.getName().replace('$', '.') + ".";
		return names.stream()
			.anyMatch((name) -> path.startsWith(name.replace('$', '.') + ".") || name.equals(type.getPackageName()));
	}

}
