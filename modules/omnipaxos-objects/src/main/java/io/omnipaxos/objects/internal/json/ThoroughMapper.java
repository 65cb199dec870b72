package io.omnipaxos.objects.internal.json;

import java.sql.Timestamp;
import java.time.Instant;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdScalarSerializer;

/**
 * The default mapper, which also restores final fields and the nanoseconds of a
 * {@link Timestamp}. It is only for values that need this: in others, a final field may
 * hold what a constructor computes, and Jackson can't read. The default mapper can read
 * what it writes.
 */
final class ThoroughMapper {

	static final JsonMapper INSTANCE = LogMapper.IN_ORDER.rebuild()
		.enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
		.addModule(new SimpleModule("omnipaxos-timestamps").addSerializer(new TimestampWriter())
			.addDeserializer(Timestamp.class, new TimestampReader()))
		.build();

	private ThoroughMapper() {
	}

	private static final class TimestampWriter extends StdScalarSerializer<Timestamp> {

		TimestampWriter() {
			super(Timestamp.class);
		}

		@Override
		public void serialize(Timestamp value, JsonGenerator json, SerializationContext ctxt) {
			json.writeString(value.toInstant().toString());
		}

	}

	private static final class TimestampReader extends StdScalarDeserializer<Timestamp> {

		TimestampReader() {
			super(Timestamp.class);
		}

		@Override
		public Timestamp deserialize(JsonParser parser, DeserializationContext ctxt) {
			return Timestamp.from(ctxt.readValue(parser, Instant.class));
		}

	}

}
