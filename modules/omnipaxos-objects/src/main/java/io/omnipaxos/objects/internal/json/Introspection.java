package io.omnipaxos.objects.internal.json;

import java.util.HashSet;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.json.JsonMapper;

/** What Jackson knows about a type before it writes a value. */
final class Introspection {

	private Introspection() {
	}

	static BeanDescription describe(JsonMapper mapper, JavaType type) {
		SerializationConfig config = mapper.serializationConfig();
		ClassIntrospector introspector = config.classIntrospectorInstance();
		return introspector.introspectForSerialization(type, introspector.introspectClassAnnotations(type));
	}

	/** Returns the components that the type excludes from JSON. */
	static Set<String> ignored(JsonMapper mapper, JavaType type) {
		BeanDescription description = describe(mapper, type);
		Set<String> names = new HashSet<>(description.getIgnoredPropertyNames());
		JsonIgnoreProperties.Value listed = mapper.serializationConfig()
			.getDefaultPropertyIgnorals(type.getRawClass(), description.getClassInfo());
		if (listed != null) {
			names.addAll(listed.findIgnoredForSerialization());
		}
		for (AnnotatedField field : description.getClassInfo().fields()) {
			JsonIgnore mark = field.getAnnotation(JsonIgnore.class);
			if (mark != null && mark.value()) {
				names.add(field.getName());
			}
		}
		return names;
	}

}
