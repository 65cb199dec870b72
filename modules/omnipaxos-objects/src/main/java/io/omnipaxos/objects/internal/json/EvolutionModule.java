package io.omnipaxos.objects.internal.json;

import java.util.List;

import io.omnipaxos.objects.internal.shape.Singletons;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.module.SimpleModule;

/**
 * Reads values whose type has changed since they were written. A primitive component that
 * was added becomes 0 or false, and a renamed component is not mistaken for a new one.
 * Also refuses to write keys that can't be read.
 */
final class EvolutionModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	private static final List<Class<?>> PRIMITIVES = List.of(boolean.class, byte.class, short.class, char.class,
			int.class, long.class, float.class, double.class);

	EvolutionModule() {
		super("omnipaxos-evolution");
		PRIMITIVES.forEach(this::addPrimitive);
		addKeySerializer(String.class, new KeyWriter());
		setDeserializerModifier(new Modifier());
	}

	@SuppressWarnings("unchecked")
	private <T> void addPrimitive(Class<T> type) {
		addDeserializer(type, (ValueDeserializer<T>) new PrimitiveReader(type));
	}

	private static final class Modifier extends ValueDeserializerModifier {

		private static final long serialVersionUID = 1L;

		/** Computed getters are written, but need not be read. */
		@Override
		public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier description,
				BeanDeserializerBuilder builder) {
			Components.written(config, description.get())
				.filter((component) -> !builder.hasProperty(PropertyName.construct(component.getName())))
				.forEach((computed) -> builder.addIgnorable(computed.getName()));
			return builder;
		}

		@Override
		public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config,
				BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
			if (!(deserializer instanceof BeanDeserializerBase)) {
				return deserializer;
			}
			ValueDeserializer<?> guarded = new RenameGuard(deserializer, Components.of(config, description.get()));
			Object only = Singletons.of(description.getBeanClass());
			return (only != null) ? new SingletonReader(guarded, only) : guarded;
		}

	}

}
