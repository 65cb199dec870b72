package io.omnipaxos.objects.internal.json;

import java.util.LinkedHashSet;
import java.util.Set;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Reads an object with a component that its type does not have. Such a component was
 * removed from the type, or added by a newer release. But if the object also lacks a
 * component of the type, this may be the same component under a new name. Its value would
 * be lost, so the object is refused.
 * <p>
 * Only works if {@link DeserializationFeature#FAIL_ON_UNKNOWN_PROPERTIES} is off. Objects
 * are first read with this feature on, which costs nothing.
 */
final class RenameGuard extends DelegatingDeserializer {

	private final Components components;

	RenameGuard(ValueDeserializer<?> delegatee, Components components) {
		super(delegatee);
		this.components = components;
	}

	@Override
	protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegatee) {
		return new RenameGuard(delegatee, this.components);
	}

	@Override
	public Object deserialize(JsonParser parser, DeserializationContext ctxt) {
		boolean object = parser.hasToken(JsonToken.START_OBJECT) || parser.hasToken(JsonToken.PROPERTY_NAME);
		if (!object || ctxt.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
				|| !(getDelegatee() instanceof BeanDeserializerBase) || this.components.open()) {
			return super.deserialize(parser, ctxt);
		}
		Set<String> present = new LinkedHashSet<>();
		try (TokenBuffer copy = copy(parser, ctxt, present)) {
			check(present, ctxt);
			try (JsonParser again = copy.asParserOnFirstToken(ctxt)) {
				return super.deserialize(again, ctxt);
			}
		}
	}

	private static TokenBuffer copy(JsonParser parser, DeserializationContext ctxt, Set<String> names) {
		TokenBuffer copy = ctxt.bufferForInputBuffering(parser);
		copy.writeStartObject();
		if (parser.hasToken(JsonToken.START_OBJECT)) {
			parser.nextToken();
		}
		for (; parser.hasToken(JsonToken.PROPERTY_NAME); parser.nextToken()) {
			names.add(parser.currentName());
			copy.copyCurrentStructure(parser);
		}
		copy.writeEndObject();
		return copy;
	}

	private void check(Set<String> present, DeserializationContext ctxt) {
		Set<String> absent = new LinkedHashSet<>();
		this.components.names().forEach((name, names) -> {
			if (names.stream().noneMatch(present::contains)) {
				absent.add(name);
			}
		});
		if (absent.isEmpty()) {
			return;
		}
		Set<String> unknown = new LinkedHashSet<>(present);
		unknown.removeAll(this.components.others());
		if (!unknown.isEmpty()) {
			throw new RenamedException(ctxt.getParser(),
					("it has %s, which %s does not know, and lacks %s. If that is the same under another name, say so"
							+ " with @JsonAlias; if it was removed, with @JsonIgnoreProperties")
						.formatted(unknown, handledType().getSimpleName(), absent));
		}
	}

	/** Its message only names components, so it can be shown. */
	static final class RenamedException extends MismatchedInputException {

		private static final long serialVersionUID = 1L;

		RenamedException(JsonParser parser, String message) {
			super(parser, message);
		}

	}

}
