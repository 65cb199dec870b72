package io.omnipaxos.objects.internal.json;

import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.json.JsonMapper;

/**
 * Adds the name of the class to values of sealed types, as
 * {@code @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)} does. The permitted classes are
 * known, so users need not list them. Types that can be read without the name keep their
 * format.
 */
final class SealedIntrospector extends WholeIntrospector {

	private static final long serialVersionUID = 1L;

	private static final JsonTypeInfo.Value BY_NAME = JsonTypeInfo.Value.construct(JsonTypeInfo.Id.NAME,
			JsonTypeInfo.As.PROPERTY, null, null, false, null);

	private final JsonMapper without;

	private final Map<Class<?>, Boolean> formless = new ConcurrentHashMap<>();

	/**
	 * Creates an introspector.
	 * @param without the same mapper without this introspector
	 */
	SealedIntrospector(JsonMapper without) {
		this.without = without;
	}

	@Override
	public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(MapperConfig<?> config, Annotated annotated) {
		JsonTypeInfo.Value said = super.findPolymorphicTypeInfo(config, annotated);
		boolean unsaid = said == null && annotated instanceof AnnotatedClass;
		return (unsaid && isFamily(annotated.getRawType())) ? BY_NAME : said;
	}

	private boolean isFamily(Class<?> type) {
		return type.isSealed() && Modifier.isAbstract(type.getModifiers()) && !type.isEnum()
				&& !Likeness.isOfTheJdk(type) && this.formless.computeIfAbsent(type, this::hasNoForm);
	}

	private boolean hasNoForm(Class<?> type) {
		return this.without._deserializationContext()
			.findContextualValueDeserializer(this.without.constructType(type), null) instanceof AbstractDeserializer;
	}

}
