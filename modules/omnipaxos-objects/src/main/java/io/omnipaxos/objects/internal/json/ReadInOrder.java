package io.omnipaxos.objects.internal.json;

import java.util.AbstractSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.AbstractTypeResolver;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * Reads sets and maps as linked ones. The order of hashed ones differs between JVMs if
 * they contain enums.
 */
final class ReadInOrder extends AbstractTypeResolver {

	private static final Map<Class<?>, Class<?>> LINKED = Map.of(Set.class, LinkedHashSet.class, AbstractSet.class,
			LinkedHashSet.class, HashSet.class, LinkedHashSet.class, HashMap.class, LinkedHashMap.class);

	static JsonMapper addTo(JsonMapper mapper) {
		return mapper.rebuild().addModule(new SimpleModule("omnipaxos-order") {

			private static final long serialVersionUID = 1L;

			@Override
			public void setupModule(SetupContext context) {
				context.addAbstractTypeResolver(new ReadInOrder());
			}

		}).build();
	}

	@Override
	public @Nullable JavaType findTypeMapping(DeserializationConfig config, JavaType type) {
		Class<?> linked = LINKED.get(type.getRawClass());
		return (linked != null) ? config.getTypeFactory().constructSpecializedType(type, linked) : null;
	}

	@Override
	public @Nullable JavaType resolveAbstractType(DeserializationConfig config, BeanDescription.Supplier description) {
		return null;
	}

}
