package io.omnipaxos.session;

import java.io.NotSerializableException;
import java.io.ObjectStreamException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.omnipaxos.support.internal.text.LogLines;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.session.MapSession;
import org.springframework.util.ReflectionUtils;

/** Makes bytes of attributes, and attributes of bytes. Thread-safe. */
final class AttributeCodec {

	private static final Logger logger = LoggerFactory.getLogger(AttributeCodec.class);

	private static final TypeDescriptor OBJECT = TypeDescriptor.valueOf(Object.class);

	private static final TypeDescriptor BYTES = TypeDescriptor.valueOf(byte[].class);

	private final ConversionService conversions;

	/** Throws if bytes must not be saved. */
	private final Consumer<byte[]> check;

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	AttributeCodec(ConversionService conversions) {
		this(conversions, (any) -> {
		});
	}

	private AttributeCodec(ConversionService conversions, Consumer<byte[]> check) {
		this.conversions = conversions;
		this.check = check;
	}

	static AttributeCodec javaSerialization(AllowedClasses allowed, ConfigurableBeanFactory beans) {
		JavaSerialization serialization = new JavaSerialization(allowed, new Singletons(beans));
		GenericConversionService conversions = new GenericConversionService();
		conversions.addConverter(Object.class, byte[].class, serialization::write);
		conversions.addConverter(byte[].class, Object.class, serialization::read);
		// What can't be read again would log the user out at the next request.
		return new AttributeCodec(conversions, serialization::read);
	}

	byte[] encode(String name, Object value) {
		try {
			if (value instanceof Throwable failure) {
				erasePasswords(failure);
			}
			byte[] bytes = serialize(value);
			this.check.accept(bytes);
			return bytes;
		}
		catch (RuntimeException ex) {
			// Its message would quote the value.
			throw new UnserializableAttributeException("The session attribute '%s', a %s, can't be serialized: %s"
				.formatted(name, value.getClass().getName(), explain(NestedExceptionUtils.getMostSpecificCause(ex))));
		}
	}

	private static String explain(Throwable cause) {
		return (cause instanceof NotSerializableException)
				? cause.getMessage() + " must implement Serializable, or the field that refers to it must be transient"
				: describe(cause);
	}

	/**
	 * Spring Security keeps the exception of a failed login, which holds the password as
	 * it was typed. That must not reach logs and backups. The calls are by name, because
	 * Spring Security is optional.
	 */
	private static void erasePasswords(Throwable failure) {
		Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
			.limit(JavaSerialization.MAX_DEPTH)
			.forEach((cause) -> callIfPresent(callIfPresent(cause, "getAuthenticationRequest"), "eraseCredentials"));
	}

	private static @Nullable Object callIfPresent(@Nullable Object target, String name) {
		Method method = (target != null) ? ReflectionUtils.findMethod(target.getClass(), name) : null;
		if (method == null) {
			return null;
		}
		ReflectionUtils.makeAccessible(method);
		return ReflectionUtils.invokeMethod(method, target);
	}

	/** Returns bytes for a comparison, or {@code null}: reading a value must not fail. */
	byte @Nullable [] peek(String name, Object value) {
		try {
			return serialize(value);
		}
		catch (RuntimeException ex) {
			report("The session attribute '{}' can't be serialized, so changes in it are not noticed: {}", name, ex);
			return null;
		}
	}

	private byte[] serialize(Object value) {
		return (byte[]) Objects.requireNonNull(this.conversions.convert(value, OBJECT, BYTES));
	}

	/**
	 * Returns {@code null} if an attribute can't be read: that may be the one that
	 * restricts the user.
	 */
	@Nullable MapSession decodeAll(String id, StoredSession stored) {
		MapSession session = new MapSession(id);
		session.setCreationTime(Instant.ofEpochMilli(stored.created()));
		session.setLastAccessedTime(Instant.ofEpochMilli(stored.accessed()));
		session.setMaxInactiveInterval(
				(stored.timeout() < 0) ? Duration.ofSeconds(-1) : Duration.ofMillis(stored.timeout()));
		for (Map.Entry<String, byte[]> attribute : stored.attributes().entrySet()) {
			Object value = decode(attribute.getKey(), attribute.getValue());
			if (value == null) {
				return null;
			}
			session.setAttribute(attribute.getKey(), value);
		}
		return session;
	}

	/** Returns {@code null} if this release can't read the attribute. */
	@Nullable Object decode(String name, byte[] bytes) {
		try {
			return this.conversions.convert(bytes, BYTES, OBJECT);
		}
		catch (RuntimeException | LinkageError ex) {
			report("Users have to log in again, because the session attribute '{}' can't be read: {}", name, ex);
			return null;
		}
	}

	/** Only messages about classes are shown, because others may quote the value. */
	private static String describe(Throwable cause) {
		boolean aboutClass = cause instanceof ObjectStreamException || cause instanceof ClassNotFoundException
				|| cause instanceof LinkageError;
		return aboutClass ? cause.toString() : cause.getClass().getName();
	}

	private void report(String message, String name, Throwable failure) {
		String reason = describe(NestedExceptionUtils.getMostSpecificCause(failure));
		if (this.reported.size() < 100 && this.reported.add(reason)) {
			logger.warn(message, LogLines.escape(name), reason);
		}
	}

}
