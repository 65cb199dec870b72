package io.omnipaxos.objects.internal.json;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.Spliterator;

import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.StdConvertingSerializer;
import tools.jackson.databind.type.MapType;
import tools.jackson.databind.type.TypeFactory;
import tools.jackson.databind.util.StdConverter;

/** Does for the keys of maps what {@link SetsInOrder} does for sets. */
final class MapsInOrder extends ValueSerializerModifier {

	private static final long serialVersionUID = 1L;

	private static final List<Class<?>> ORDERED = List.of(SortedMap.class, LinkedHashMap.class, EnumMap.class);

	@Override
	public ValueSerializer<?> modifyMapSerializer(SerializationConfig config, MapType type,
			BeanDescription.Supplier description, ValueSerializer<?> serializer) {
		return ORDERED.stream().anyMatch(type::isTypeOrSubTypeOf) ? serializer
				: new StdConvertingSerializer(new InOrder(type));
	}

	private static final class InOrder extends StdConverter<Map<?, ?>, Map<?, ?>> {

		private final MapType type;

		InOrder(MapType type) {
			this.type = type;
		}

		@Override
		public Map<?, ?> convert(Map<?, ?> map) {
			if (map.entrySet().spliterator().hasCharacteristics(Spliterator.ORDERED)) {
				return new LinkedHashMap<>(map);
			}
			Map<Object, Object> sorted = new LinkedHashMap<>();
			map.entrySet()
				.stream()
				.sorted(Comparator.comparing((entry) -> String.valueOf(entry.getKey())))
				.forEachOrdered((entry) -> sorted.put(entry.getKey(), entry.getValue()));
			return sorted;
		}

		@Override
		public JavaType getInputType(TypeFactory types) {
			return this.type;
		}

		@Override
		public JavaType getOutputType(TypeFactory types) {
			return types.constructMapType(LinkedHashMap.class, this.type.getKeyType(), this.type.getContentType());
		}

	}

}
