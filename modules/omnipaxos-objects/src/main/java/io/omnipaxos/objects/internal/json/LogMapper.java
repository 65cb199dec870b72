package io.omnipaxos.objects.internal.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.MutableCoercionConfig;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;

/**
 * The default mapper for logs. It has Jackson's default settings, except for those that
 * lose data.
 */
final class LogMapper {

	private static final int MAX_DEPTH = 100;

	private static final String SETS = "omnipaxos-sets";

	private static final String MAPS = "omnipaxos-maps";

	private static final JsonFactory JSON = JsonFactory.builder()
		.streamReadConstraints(readingWhateverIsWritten())
		.streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
		.build();

	/**
	 * For large documents, in which most names are keys of maps and occur only once.
	 * Jackson would spend most of the time searching for them in its table of known
	 * names.
	 */
	static final JsonFactory FOR_MANY_NAMES = JSON.rebuild()
		.disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
		.disable(TokenStreamFactory.Feature.INTERN_PROPERTY_NAMES)
		.build();

	static final JsonMapper INSTANCE = build(new SealedIntrospector(build(new WholeIntrospector())));

	/**
	 * The same mapper without computed getters, and with sets in the same order in all
	 * JVMs.
	 */
	static final JsonMapper WITHOUT_COMPUTED = INSTANCE.rebuild()
		.enable(MapperFeature.REQUIRE_SETTERS_FOR_GETTERS)
		.addModule(new SimpleModule(SETS).setSerializerModifier(new SetsInOrder(false)))
		.build();

	/**
	 * The same mapper without absent components, which versions that don't know them do
	 * not write either. Nulls in maps and lists are kept.
	 */
	static final JsonMapper WITHOUT_ABSENT = WITHOUT_COMPUTED.rebuild()
		.changeDefaultPropertyInclusion((before) -> before.withValueInclusion(JsonInclude.Include.NON_ABSENT)
			.withContentInclusion(JsonInclude.Include.ALWAYS))
		.build();

	/** The default mapper, with sets that keep the order in which they were written. */
	static final JsonMapper IN_ORDER = ReadInOrder.addTo(INSTANCE);

	private LogMapper() {
	}

	private static JsonMapper build(WholeIntrospector introspector) {
		return JsonMapper.builder(JSON)
			.polymorphicTypeValidator(BasicPolymorphicTypeValidator.builder().build())
			.annotationIntrospector(introspector)
			.addHandler(new ConstantsByName())
			.addModule(new EvolutionModule())
			// Does not use the context class loader, as the first calling thread may have
			// one that finds other modules.
			.findAndAddModules(LogMapper.class.getClassLoader())
			.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE, DateTimeFeature.NORMALIZE_DESERIALIZED_ZONE_ID,
					DateTimeFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
			.enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
			.enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
			.withCoercionConfig(LogicalType.Integer,
					(coercion) -> lossless(coercion.setCoercion(CoercionInputShape.Float, CoercionAction.Fail)))
			.withCoercionConfig(LogicalType.Float, LogMapper::lossless)
			.withCoercionConfig(LogicalType.Boolean,
					(coercion) -> lossless(coercion.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)))
			.withCoercionConfig(LogicalType.DateTime, LogMapper::lossless)
			.build();
	}

	/** Returns a mapper that writes equal sets and maps alike in all JVMs. */
	static JsonMapper sorting(JsonMapper mapper) {
		return mapper.rebuild()
			.addModule(new SimpleModule(SETS).setSerializerModifier(new SetsInOrder(true)))
			.addModule(new SimpleModule(MAPS).setSerializerModifier(new MapsInOrder()))
			.build();
	}

	/**
	 * Returns whether a mapper is the one of this library, which supports changed types.
	 */
	static boolean isOwn(JsonMapper mapper) {
		return mapper == INSTANCE || mapper == WITHOUT_COMPUTED || mapper == IN_ORDER;
	}

	/**
	 * Allows a component whose type was changed to be read if nothing is lost: 5 as a
	 * long or a text, but not 12.7 as an int, 5 as true, or an empty text as null.
	 */
	private static void lossless(MutableCoercionConfig coercion) {
		coercion.setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail);
	}

	/**
	 * The length of an entry is limited when it is appended; its parts have no separate
	 * limits.
	 */
	private static StreamReadConstraints readingWhateverIsWritten() {
		return StreamReadConstraints.builder()
			.maxNestingDepth(MAX_DEPTH)
			.maxNameLength(Integer.MAX_VALUE)
			.maxNumberLength(Integer.MAX_VALUE)
			.maxStringLength(Integer.MAX_VALUE)
			.build();
	}

}
