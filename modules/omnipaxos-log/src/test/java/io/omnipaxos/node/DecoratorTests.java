package io.omnipaxos.node;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;

import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Decorators easily forget methods with a default. */
class DecoratorTests {

	static Stream<Arguments> decorators() {
		return Stream.of(Arguments.of(Storage.class, StorageDecorator.class),
				Arguments.of(StorageFactory.class, StorageFactoryDecorator.class),
				Arguments.of(Transport.class, TransportDecorator.class));
	}

	@ParameterizedTest
	@MethodSource("decorators")
	void everyCallIsPassedOn(Class<?> decorated, Class<?> decorator) throws NoSuchMethodException {
		for (Method method : decorated.getMethods()) {
			if (!Modifier.isStatic(method.getModifiers())) {
				assertThat(decorator.getMethod(method.getName(), method.getParameterTypes()).getDeclaringClass())
					.as(method.getName())
					.isEqualTo(decorator);
			}
		}
	}

}
