package io.omnipaxos.objects.internal.json;

import java.util.Arrays;
import java.util.Locale;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;

/**
 * Makes Jackson write all components, even if annotations for the web layer exclude them.
 * Otherwise, a reader could not distinguish an excluded component from a renamed one, or
 * a null from the initial value of a field.
 * <p>
 * The properties of a builder are components, too. Jackson otherwise requires setters or
 * a constructor when it is configured to write no computed values.
 */
class WholeIntrospector extends JacksonAnnotationIntrospector {

	private static final long serialVersionUID = 1L;

	@Override
	public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated annotated) {
		return JsonInclude.Value.empty();
	}

	@Override
	public JsonIgnoreProperties.Value findPropertyIgnoralByName(MapperConfig<?> config, Annotated annotated) {
		return super.findPropertyIgnoralByName(config, annotated).withoutIgnoreUnknown();
	}

	/** Spring asks a generic event for its type, which is no part of the event. */
	@Override
	public boolean hasIgnoreMarker(MapperConfig<?> config, AnnotatedMember member) {
		return super.hasIgnoreMarker(config, member) || (member.getName().equals("getResolvableType")
				&& member.getRawType().getName().equals("org.springframework.core.ResolvableType"));
	}

	@Override
	public @Nullable PropertyName findNameForSerialization(MapperConfig<?> config, Annotated annotated) {
		PropertyName said = super.findNameForSerialization(config, annotated);
		return (said == null && annotated instanceof AnnotatedField field && isTakenByBuilder(field))
				? PropertyName.USE_DEFAULT : said;
	}

	private static boolean isTakenByBuilder(AnnotatedField field) {
		JsonDeserialize reading = field.getDeclaringClass().getAnnotation(JsonDeserialize.class);
		return reading != null && Arrays.stream(reading.builder().getDeclaredMethods())
			.anyMatch((method) -> method.getParameterCount() == 1
					&& method.getName().toLowerCase(Locale.ROOT).endsWith(field.getName().toLowerCase(Locale.ROOT)));
	}

}
