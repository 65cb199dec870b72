package io.omnipaxos.session;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.ConfigurableObjectInputStream;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.core.serializer.support.SerializingConverter;
import org.springframework.util.ReflectionUtils;

/**
 * Makes bytes of attributes, and attributes of bytes. With Java serialization, the writer
 * of the bytes chooses the classes, so they are filtered, and only read if all peers are
 * authenticated. Thread-safe.
 */
final class AttributeCodec {

	private static final Logger logger = LoggerFactory.getLogger(AttributeCodec.class);

	private static final TypeDescriptor OBJECT = TypeDescriptor.valueOf(Object.class);

	private static final TypeDescriptor BYTES = TypeDescriptor.valueOf(byte[].class);

	private static final int MAX_DEPTH = 100;

	/** The table of a hash map may be longer than the bytes of its entries. */
	private static final int ELEMENTS_PER_BYTE = 8;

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

	static AttributeCodec javaSerialization(@Nullable ClassLoader classLoader, AllowedClasses allowed) {
		GenericConversionService conversions = new GenericConversionService();
		conversions.addConverter(Object.class, byte[].class, new SerializingConverter());
		conversions.addConverter(byte[].class, Object.class, (bytes) -> deserialize(bytes, classLoader, allowed));
		// What can't be read again would log the user out at the next request.
		return new AttributeCodec(conversions, (bytes) -> deserialize(bytes, classLoader, allowed));
	}

	private static Object deserialize(byte[] bytes, @Nullable ClassLoader classLoader, AllowedClasses allowed) {
		try (ObjectInputStream in = new ConfigurableObjectInputStream(new ByteArrayInputStream(bytes), classLoader)) {
			in.setObjectInputFilter(
					ObjectInputFilter.merge((next) -> check(next, bytes.length, allowed), in.getObjectInputFilter()));
			return in.readObject();
		}
		catch (IOException | ClassNotFoundException ex) {
			throw new IllegalArgumentException(ex);
		}
	}

	/** Rejects by an exception, because a status has no reason. */
	private static ObjectInputFilter.Status check(ObjectInputFilter.FilterInfo next, int size, AllowedClasses allowed) {
		Class<?> type = next.serialClass();
		if (type != null && !allowed.contains(type)) {
			throw rejection("%s is not allowed in sessions. Add its package to 'omnipaxos.session.allowed-packages'"
				.formatted(type.getTypeName()));
		}
		if (next.depth() > MAX_DEPTH) {
			throw rejection("Objects are nested more than %s deep. Store a flatter value".formatted(MAX_DEPTH));
		}
		if (next.arrayLength() > (long) ELEMENTS_PER_BYTE * size) {
			throw rejection("An array is longer than its content");
		}
		return ObjectInputFilter.Status.UNDECIDED;
	}

	private static RuntimeException rejection(String reason) {
		return new UncheckedIOException(new InvalidClassException(reason));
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
			throw new IllegalArgumentException("The session attribute '%s', a %s, can't be serialized: %s"
				.formatted(name, value.getClass().getName(), NestedExceptionUtils.getMostSpecificCause(ex)));
		}
	}

	/**
	 * Spring Security keeps the exception of a failed login, which holds the password as
	 * it was typed. That must not reach logs and backups. The calls are by name, because
	 * Spring Security is optional.
	 */
	private static void erasePasswords(Throwable failure) {
		Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
			.limit(MAX_DEPTH)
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

	/** Only messages about classes are logged, because others may quote the value. */
	private void report(String message, String name, Throwable failure) {
		Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
		boolean aboutClass = cause instanceof ObjectStreamException || cause instanceof ClassNotFoundException
				|| cause instanceof LinkageError;
		String reason = aboutClass ? cause.toString() : cause.getClass().getName();
		if (this.reported.size() < 100 && this.reported.add(reason)) {
			logger.warn(message, name, reason);
		}
	}

}
