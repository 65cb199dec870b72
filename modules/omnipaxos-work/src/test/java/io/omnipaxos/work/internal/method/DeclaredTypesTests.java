package io.omnipaxos.work.internal.method;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.function.Function;

import io.omnipaxos.work.Steps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** An early answer is only refused if no code of its bean can wait for its type. */
class DeclaredTypesTests {

	@Test
	void aConstantNameAndClassAreFound() throws NoSuchMethodException {
		assertThat(types(Plain.class)).containsExactly(Boolean.class);
	}

	@ParameterizedTest
	@ValueSource(classes = { SecondClass.class, ComputedClass.class, ThroughFunction.class })
	void nothingIsKnownIfOtherCodeChoosesTheClass(Class<?> bean) throws NoSuchMethodException {
		assertThat(types(bean)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(classes = { ComputedName.class, EitherName.class })
	void aComputedNameMayBeAnyName(Class<?> bean) throws NoSuchMethodException {
		assertThat(types(bean)).containsExactlyInAnyOrder(Boolean.class, Size.class);
	}

	private static Set<Class<?>> types(Class<?> bean) throws NoSuchMethodException {
		Method method = Plain.class.getDeclaredMethod("decide", String.class, Steps.class);
		return DeclaredTypes.of(new BeanMethod("decide", bean, "not called", method, 0), "decision");
	}

	record Size(int litres) {

		static Size ask(Steps steps) {
			return steps.await("decision", Size.class);
		}

	}

	static class Plain {

		boolean decide(String name, Steps steps) {
			return steps.await("decision", Boolean.class);
		}

	}

	static class SecondClass extends Plain {

		Size other(String name, Steps steps) {
			return Size.ask(steps);
		}

	}

	static class ComputedName extends Plain {

		Size other(String name, Steps steps) {
			return steps.await(name, Size.class);
		}

	}

	static class EitherName extends Plain {

		Size other(String name, Steps steps) {
			return steps.await(name.isEmpty() ? "decision" : "size", Size.class);
		}

	}

	static class ThroughFunction extends Plain {

		Size other(String name, Steps steps) {
			Function<Steps, Size> question = Size::ask;
			return question.apply(steps);
		}

	}

	static class ComputedClass extends Plain {

		Size other(String name, Steps steps) {
			return ask(steps, "size", Size.class);
		}

		<T> T ask(Steps steps, String name, Class<T> type) {
			return steps.await(name, type);
		}

	}

}
