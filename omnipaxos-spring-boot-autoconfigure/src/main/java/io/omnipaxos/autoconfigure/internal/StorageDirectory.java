package io.omnipaxos.autoconfigure.internal;

import java.nio.file.Path;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Common settings of storages in a directory, {@code omnipaxos.storage.[type].path}. For
 * the auto-configurations of this module.
 */
public final class StorageDirectory {

	private static final String TYPE = "omnipaxos.storage.type";

	private StorageDirectory() {
	}

	private static String property(String type) {
		return "omnipaxos.storage." + type + ".path";
	}

	/**
	 * Returns the directory.
	 * @param type value of {@code omnipaxos.storage.type}
	 * @param path directory in the settings
	 * @throws InvalidConfigurationPropertyValueException if there is none
	 */
	public static Path of(String type, @Nullable Path path) {
		if (path == null || path.toString().isBlank()) {
			throw refusal(type, path, "must name the directory of this node's logs");
		}
		// Spring Boot does not resolve a placeholder without a value.
		if (path.toString().contains("${")) {
			throw refusal(type, path, "must not contain an unresolved placeholder, because a directory with"
					+ " that name would be created. Set the variable or property that it names");
		}
		if (path.startsWith("~")) {
			throw refusal(type, path,
					"must not begin with '~', which is not replaced by the home directory. Write the whole"
							+ " path, or begin with '${user.home}'");
		}
		return path;
	}

	private static InvalidConfigurationPropertyValueException refusal(String type, @Nullable Path path, String rule) {
		return new InvalidConfigurationPropertyValueException(property(type), path, rule);
	}

	/** Explains the problem if a directory is set, but not the type. */
	public static InvalidConfigurationPropertyValueException withoutType(String type) {
		return new InvalidConfigurationPropertyValueException(TYPE, null,
				"must be '%s' to store the logs in the directory of '%s', or another type of storage".formatted(type,
						property(type)));
	}

	/** Matches if the application sets a directory, but no type of storage. */
	public abstract static class WithoutTypeCondition extends SpringBootCondition {

		private final String type;

		/**
		 * Creates a condition.
		 * @param type value of {@code omnipaxos.storage.type} for the directory
		 */
		protected WithoutTypeCondition(String type) {
			this.type = type;
		}

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			Environment environment = context.getEnvironment();
			String directory = property(this.type);
			boolean alone = environment.containsProperty(directory) && !environment.containsProperty(TYPE);
			return new ConditionOutcome(alone, ConditionMessage.forCondition("OmniPaxos storage")
				.because("'%s' is %s '%s'".formatted(directory, alone ? "set without" : "not set, or next to", TYPE)));
		}

	}

}
