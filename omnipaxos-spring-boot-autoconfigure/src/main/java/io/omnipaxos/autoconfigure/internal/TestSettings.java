package io.omnipaxos.autoconfigure.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.Resource;
import org.springframework.util.StringUtils;

/**
 * Tells the settings that a test has made from those that it only inherits: the
 * application's files, and the variables of the developer's shell.
 */
final class TestSettings {

	/** Where Maven, Gradle, Eclipse and IntelliJ put the resources of tests. */
	private static final Pattern TEST_RESOURCES = Pattern.compile(
			".*/(test|test-classes|test-resources|resources/(\\w+Test|testFixtures)|out/test/[^/]+|[^/]+-tests\\.jar!)"
					+ "/(config/)?[^/]+");

	private static final Pattern TEST_PROFILE = Pattern.compile("(?<![a-z])test|Test");

	private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:}$]+)");

	private static final Pattern WITHOUT_DEFAULT = Pattern.compile("\\$\\{([^:}$]+)}");

	private static final Pattern BETWEEN_PROFILES = Pattern.compile("[\\s,&|()]+");

	/** System properties that every JVM has, and with which applications build paths. */
	private static final List<String> SET_BY_JVM = List.of("user.home", "user.dir", "user.name", "java.io.tmpdir",
			"file.separator");

	private static final String PORT = "server.port";

	private static final String JSON = "spring.application.json";

	/** Spring Cloud puts these sources first, although they are the application's. */
	private static final String CONFIG_SERVER = "bootstrapProperties";

	private final ConfigurableEnvironment environment;

	TestSettings(ConfigurableEnvironment environment) {
		this.environment = environment;
	}

	/** Returns whether the test has set a property, or a placeholder in its value. */
	boolean has(String name) {
		Set<String> skipped = new HashSet<>(SET_BY_JVM);
		skipped.addAll(neededForId());
		// A test that asks for a random port chooses no address or path with that.
		if (Stream.ofNullable(find(PORT)).anyMatch((port) -> port.getValue().toString().equals("0"))) {
			skipped.add(PORT);
		}
		return has(name, skipped);
	}

	/**
	 * Returns the placeholders without which the node has no ID. A test that fills them
	 * only completes the settings, and asks for no real node.
	 */
	private List<String> neededForId() {
		return Stream.of(ClusterMode.PID, ClusterMode.CONFIG_FILE)
			.flatMap((name) -> Stream.ofNullable(find(name)))
			.flatMap((id) -> WITHOUT_DEFAULT.matcher(id.getValue().toString()).results())
			.map((placeholder) -> placeholder.group(1))
			.toList();
	}

	private boolean has(String name, Set<String> skipped) {
		ConfigurationProperty property = skipped.add(name) ? find(name) : null;
		return property != null && (isOwn(property) || isInChosenFile(property)
				|| PLACEHOLDER.matcher(property.getValue().toString())
					.results()
					.anyMatch((placeholder) -> has(placeholder.group(1), skipped)));
	}

	private @Nullable ConfigurationProperty find(String name) {
		ConfigurationPropertyName key = ConfigurationPropertyName.adapt(name, '.');
		return sources().map((source) -> source.getConfigurationProperty(key))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	/** Returns the properties that are in effect at a name, and below it. */
	private Stream<ConfigurationProperty> findAll(String name) {
		ConfigurationPropertyName prefix = ConfigurationPropertyName.of(name);
		return sources()
			.flatMap((source) -> (source instanceof IterableConfigurationPropertySource names) ? names.stream()
					: Stream.empty())
			.filter((key) -> prefix.equals(key) || prefix.isAncestorOf(key))
			.flatMap((key) -> Stream.ofNullable(find(key.toString())));
	}

	private Stream<ConfigurationPropertySource> sources() {
		return StreamSupport.stream(ConfigurationPropertySources.get(this.environment).spliterator(), false);
	}

	private boolean isOwn(ConfigurationProperty property) {
		if (property.getOrigin() instanceof PropertySourceOrigin origin
				&& origin.getOrigin() instanceof TextResourceOrigin text && isTestResource(text.getResource())) {
			return true;
		}
		ConfigurationPropertySource holder = property.getSource();
		if (holder == null || !(holder.getUnderlyingSource() instanceof PropertySource<?> source)
				|| source.getName().startsWith(CONFIG_SERVER)) {
			return false;
		}
		// The properties in JSON only count if the test has set that text.
		if (source.getName().equals(JSON)) {
			return Stream.of(JSON, "SPRING_APPLICATION_JSON")
				.anyMatch((name) -> this.environment.getPropertySources()
					.stream()
					.filter((other) -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(other))
					.anyMatch((other) -> other.containsProperty(name) && isOwn(other)));
		}
		return isOwn(source);
	}

	private boolean isOwn(PropertySource<?> source) {
		MutablePropertySources all = this.environment.getPropertySources();
		PropertySource<?> variables = all.get(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
		// Annotations of tests, arguments and system properties precede the variables.
		return variables == null || all.precedenceOf(source) < all.precedenceOf(variables)
				|| DefaultPropertiesPropertySource.hasMatchingName(source);
	}

	/** Spring Boot wraps the resource, so only its description tells its kind. */
	private static boolean isTestResource(@Nullable Resource file) {
		try {
			return file != null && file.getDescription().startsWith("class path")
					&& TEST_RESOURCES.matcher(file.getURL().toString()).matches();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * A test chooses a file of the application by its name, or by a profile that is named
	 * after tests. Other profiles, such as {@code dev}, describe real nodes.
	 */
	private boolean isInChosenFile(ConfigurationProperty property) {
		if (!(property.getOrigin() instanceof PropertySourceOrigin origin)) {
			return false;
		}
		String file = origin.getPropertySource().getName();
		List<String> conditions = profilesIn(
				origin.getPropertySource().getProperty("spring.config.activate.on-profile"));
		return chosenProfiles()
			.anyMatch((profile) -> file.contains("-" + profile + ".") || conditions.contains(profile))
				|| chosen("name").anyMatch((name) -> file.contains(name + "."))
				|| chosen("location", "additional-location", "import")
					.anyMatch((place) -> file.contains("'" + place + "'"));
	}

	private Stream<String> chosenProfiles() {
		List<String> inherited = findAll("spring.profiles").filter((property) -> !isOwn(property))
			.flatMap((property) -> profilesIn(resolved(property)).stream())
			.toList();
		return Stream.of(this.environment.getActiveProfiles())
			.filter((profile) -> !inherited.contains(profile) && TEST_PROFILE.matcher(profile).find());
	}

	private static List<String> profilesIn(@Nullable Object text) {
		return (text != null) ? BETWEEN_PROFILES.splitAsStream(text.toString()).toList() : List.of();
	}

	private Stream<String> chosen(String... settings) {
		return Stream.of(settings)
			.flatMap((setting) -> findAll("spring.config." + setting))
			.filter(this::isOwn)
			.flatMap((property) -> Stream.of(StringUtils.tokenizeToStringArray(resolved(property), ",")));
	}

	private String resolved(ConfigurationProperty property) {
		return this.environment.resolvePlaceholders(property.getValue().toString());
	}

}
