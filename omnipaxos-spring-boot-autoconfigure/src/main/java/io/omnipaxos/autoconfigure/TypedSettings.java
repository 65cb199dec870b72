package io.omnipaxos.autoconfigure;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;

import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Reads the properties of this library without white space around a value, which property
 * files keep at the end of a line, where it is not visible. In a list, white space
 * separates elements, like a comma: Spring Boot would read {@code 1 2 3} as the number
 * 123.
 */
final class TypedSettings extends AbstractBindHandler {

	private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("omnipaxos");

	private static final Pattern BETWEEN_ELEMENTS = Pattern.compile("(?<=[^\\s,])\\s+(?=[^\\s,])");

	/** For these types, the message of the conversion would not say what to write. */
	private static final Map<Class<?>, String> RULES = Map.of(URI.class,
			"must be an address that begins with http:// or https://, such as http://127.0.0.1:8082",
			OmniPaxosProperties.Storage.Type.class,
			"must be file, jdbc, rocksdb or memory. For H2, PostgreSQL, MySQL and MariaDB, the type is 'jdbc'");

	TypedSettings(BindHandler parent) {
		super(parent);
	}

	@Override
	public @Nullable Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Object result) {
		Object bound = super.onSuccess(name, target, context, result);
		boolean isMissing = bound instanceof Path path && !Files.exists(path);
		boolean isAffected = isMissing || bound instanceof String || bound instanceof Collection;
		String corrected = isAffected ? corrected(name, target, context) : null;
		return (corrected != null) ? corrected : bound;
	}

	@Override
	public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Exception error) throws Exception {
		String corrected = corrected(name, target, context);
		if (corrected != null) {
			return corrected;
		}
		String rule = PREFIX.isAncestorOf(name) ? RULES.get(target.getType().toClass()) : null;
		if (rule != null) {
			throw new InvalidConfigurationPropertyValueException(name.toString(),
					context.getBinder().bind(name, Bindable.of(Object.class)).orElse(""), rule);
		}
		return super.onFailure(name, target, context, error);
	}

	/** Returns the corrected value, or {@code null} if it needs no correction. */
	private static @Nullable String corrected(ConfigurationPropertyName name, Bindable<?> target, BindContext context) {
		if (!PREFIX.isAncestorOf(name)) {
			return null;
		}
		// Values that the application sets itself may have any type.
		Object value = context.getBinder().bind(name, Bindable.of(Object.class)).orElse("");
		String typed = (value instanceof String text) ? text : "";
		String stripped = typed.strip();
		boolean isList = Collection.class.isAssignableFrom(target.getType().toClass());
		String meant = isList ? BETWEEN_ELEMENTS.matcher(stripped).replaceAll(",") : stripped;
		return (meant.isEmpty() || meant.equals(typed)) ? null : meant;
	}

}
