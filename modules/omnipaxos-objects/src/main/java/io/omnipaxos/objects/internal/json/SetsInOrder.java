package io.omnipaxos.objects.internal.json;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.Spliterator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.StdConvertingSerializer;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.TypeFactory;
import tools.jackson.databind.util.StdConverter;

/**
 * Writes the elements of sets in the order of their JSON. The order of a hash set differs
 * between JVMs, so they could not compare what they have written. Sorted and linked sets
 * keep their order.
 */
final class SetsInOrder extends ValueSerializerModifier {

	private static final long serialVersionUID = 1L;

	private static final List<Class<?>> ORDERED = List.of(SortedSet.class, LinkedHashSet.class, EnumSet.class);

	/**
	 * Whether views of ordered sets keep their order, too. States can't use that, because
	 * nodes of the previous release compare what they write.
	 */
	private final boolean views;

	SetsInOrder(boolean views) {
		this.views = views;
	}

	@Override
	public ValueSerializer<?> modifyCollectionSerializer(SerializationConfig config, CollectionType type,
			BeanDescription.Supplier description, ValueSerializer<?> serializer) {
		Class<?> set = type.getRawClass();
		return (Set.class.isAssignableFrom(set)
				&& ORDERED.stream().noneMatch((ordered) -> ordered.isAssignableFrom(set)))
						? new StdConvertingSerializer(new InOrder(type, this.views)) : serializer;
	}

	private static final class InOrder extends StdConverter<Set<?>, List<?>> {

		private final CollectionType type;

		private final boolean views;

		InOrder(CollectionType type, boolean views) {
			this.type = type;
			this.views = views;
		}

		@Override
		public List<?> convert(Set<?> set) {
			if (this.views && set.spliterator().hasCharacteristics(Spliterator.ORDERED)) {
				return set.stream().toList();
			}
			ObjectWriter json = LogMapper.WITHOUT_COMPUTED.writer().without(EnumFeature.WRITE_ENUMS_USING_TO_STRING);
			return set.stream()
				.map((element) -> new Written(json.writeValueAsString(element), element))
				.sorted(Comparator.comparing(Written::json))
				.map(Written::element)
				.toList();
		}

		@Override
		public JavaType getInputType(TypeFactory types) {
			return this.type;
		}

		@Override
		public JavaType getOutputType(TypeFactory types) {
			return types.constructCollectionType(List.class, this.type.getContentType());
		}

	}

	private record Written(String json, @Nullable Object element) {
	}

}
