package io.omnipaxos.released;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A switch without a default no longer compiles once a sealed type gains a subtype. */
class SealedTypesTests {

	@ParameterizedTest(name = "{0}")
	@CsvFileSource(resources = "/released/sealed-types.txt", delimiter = ':')
	void noReleasedTypeHasAFurtherSubtype(Class<?> type, String subtypes) {
		assertThat(type.getPermittedSubclasses()).extracting(Class::getSimpleName)
			.isSubsetOf(List.of(subtypes.split(" ")));
	}

}
