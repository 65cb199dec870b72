package io.omnipaxos.objects.internal.json;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;

/**
 * Notes the unknown components that have a value while JSON is read, and leaves them to
 * the mapper. For one value.
 */
final class UnknownComponents extends DeserializationProblemHandler {

	private final Set<Map.Entry<Class<?>, String>> found = new LinkedHashSet<>();

	@Override
	public boolean handleUnknownProperty(DeserializationContext ctxt, JsonParser parser,
			ValueDeserializer<?> deserializer, Object objectOrClass, String name) {
		if (parser.currentToken() != JsonToken.VALUE_NULL) {
			this.found.add(Map.entry((objectOrClass instanceof Class<?> type) ? type : objectOrClass.getClass(), name));
		}
		return false;
	}

	/**
	 * Reports those that are missing when the value is written again. The others are no
	 * data, such as type IDs and computed getters.
	 */
	void reportLost(Supplier<JsonNode> stored, Supplier<JsonNode> rewritten, BiConsumer<Class<?>, String> lost) {
		if (this.found.isEmpty()) {
			return;
		}
		Map<Place, Integer> missing = new HashMap<>();
		count(stored.get(), "", 1, missing);
		count(rewritten.get(), "", -1, missing);
		missing.values().removeIf((count) -> count <= 0);
		this.found.stream()
			.filter((one) -> missing.keySet().stream().anyMatch((place) -> place.name().equals(one.getValue())))
			.forEach((one) -> lost.accept(one.getKey(), one.getValue()));
	}

	private static void count(JsonNode json, String path, int sign, Map<Place, Integer> counts) {
		if (json.isArray()) {
			json.forEach((element) -> count(element, path, sign, counts));
		}
		json.forEachEntry((name, value) -> {
			counts.merge(new Place(path, name), sign, Integer::sum);
			count(value, path + "/" + name, sign, counts);
		});
	}

	/** The path has no indexes, because the order of a set may change. */
	private record Place(String path, String name) {
	}

}
