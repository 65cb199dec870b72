package io.omnipaxos.session;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Externalizable;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AdvisedSupport;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ConfigurableObjectInputStream;
import org.springframework.util.ReflectionUtils;

/**
 * Java serialization for attributes. The writer of the bytes chooses the classes, so they
 * are filtered. A singleton bean that can't be stored by value is stored by its name.
 * That includes the proxy through which one session-scoped bean uses another.
 * Thread-safe.
 */
final class JavaSerialization {

	static final int MAX_DEPTH = 100;

	private static final Logger logger = LoggerFactory.getLogger(JavaSerialization.class);

	/** The table of a hash map may be longer than the bytes of its entries. */
	private static final int ELEMENTS_PER_BYTE = 8;

	private final AllowedClasses allowed;

	private final Singletons singletons;

	private final Set<Class<?>> checked = ConcurrentHashMap.newKeySet();

	JavaSerialization(AllowedClasses allowed, Singletons singletons) {
		this.allowed = allowed;
		this.singletons = singletons;
	}

	byte[] write(Object value) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream(1024);
		try (Output out = new Output(bytes)) {
			out.writeObject(value);
		}
		catch (IOException ex) {
			throw new IllegalArgumentException(ex);
		}
		return bytes.toByteArray();
	}

	Object read(byte[] bytes) {
		try (Input in = new Input(bytes)) {
			return in.readObject();
		}
		catch (IOException | ClassNotFoundException ex) {
			throw new IllegalArgumentException(ex);
		}
	}

	private boolean canBeStoredByValue(Object object) {
		return object instanceof Serializable
				&& (!AopUtils.isAopProxy(object) || this.allowed.contains(AdvisedSupport.class));
	}

	/** Returns whether the fields of a class say nothing about what is stored. */
	static boolean writesItself(Class<?> type) {
		return Externalizable.class.isAssignableFrom(type) || ReflectionUtils.findMethod(type, "writeReplace") != null
				|| ReflectionUtils.findMethod(type, "writeObject", ObjectOutputStream.class) != null;
	}

	private void warnOfDroppedFields(Class<?> type) {
		if (this.checked.add(type) && this.allowed.isOfTheApplication(type)) {
			StoredFields.droppedSuperclasses(type)
				.forEach((parent) -> logger.warn(
						"A {} in a session loses the fields that it inherits." + " Make {} implement Serializable",
						type.getName(), parent));
		}
	}

	private static RuntimeException rejection(String reason) {
		return new UncheckedIOException(new InvalidClassException(reason));
	}

	/** Its name and component are part of stored sessions. */
	private record BeanReference(String name) implements Serializable {
	}

	private final class Output extends ObjectOutputStream {

		Output(OutputStream bytes) throws IOException {
			super(bytes);
			enableReplaceObject(true);
		}

		@Override
		protected @Nullable Object replaceObject(@Nullable Object object) {
			String name = (object == null || canBeStoredByValue(object)) ? null
					: JavaSerialization.this.singletons.nameOf(object);
			if (name == null && object instanceof Serializable) {
				warnOfDroppedFields(object.getClass());
			}
			return (name != null) ? new BeanReference(name) : object;
		}

	}

	private final class Input extends ConfigurableObjectInputStream {

		private final int size;

		/** The filter is also asked about a bean, right after it was looked up. */
		private @Nullable Class<?> resolved;

		Input(byte[] bytes) throws IOException {
			super(new ByteArrayInputStream(bytes), JavaSerialization.this.singletons.classLoader());
			this.size = bytes.length;
			enableResolveObject(true);
			setObjectInputFilter(ObjectInputFilter.merge(this::check, getObjectInputFilter()));
		}

		@Override
		protected @Nullable Object resolveObject(@Nullable Object object) throws IOException {
			if (object instanceof BeanReference reference) {
				Object bean = JavaSerialization.this.singletons.named(reference.name());
				this.resolved = bean.getClass();
				return bean;
			}
			return object;
		}

		/** Rejects by an exception, because a status has no reason. */
		private ObjectInputFilter.Status check(ObjectInputFilter.FilterInfo next) {
			Class<?> type = next.serialClass();
			boolean bean = type == BeanReference.class || type == this.resolved;
			this.resolved = null;
			if (type != null && !bean && !JavaSerialization.this.allowed.contains(type)) {
				throw rejection("%s is not allowed in sessions. %s".formatted(type.getTypeName(),
						AllowedClasses.adviceFor(type)));
			}
			if (next.depth() > MAX_DEPTH) {
				throw rejection("Objects are nested more than %s deep. Store a flatter value".formatted(MAX_DEPTH));
			}
			if (next.arrayLength() > (long) ELEMENTS_PER_BYTE * this.size) {
				throw rejection("An array is longer than its content");
			}
			return ObjectInputFilter.Status.UNDECIDED;
		}

	}

}
