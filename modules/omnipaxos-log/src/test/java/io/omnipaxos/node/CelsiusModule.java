package io.omnipaxos.node;

import com.fasterxml.jackson.annotation.JsonCreator;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** Found on the class path, like the module of a language or library. */
public final class CelsiusModule extends SimpleModule {

	public CelsiusModule() {
		super("celsius");
		addSerializer(Celsius.class, ToStringSerializer.instance);
	}

	record Celsius(int degrees) {

		@JsonCreator(mode = JsonCreator.Mode.DELEGATING)
		static Celsius parse(String text) {
			return new Celsius(Integer.parseInt(text.replace(" °C", "")));
		}

		@Override
		public String toString() {
			return this.degrees + " °C";
		}

	}

}
