package io.omnipaxos.autoconfigure.log;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.generate.GenerationContext;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.aot.BeanRegistrationCode;
import org.springframework.beans.factory.aot.BeanRegistrationCodeFragments;
import org.springframework.beans.factory.aot.BeanRegistrationCodeFragmentsDecorator;
import org.springframework.beans.factory.support.RegisteredBean;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;
import org.springframework.javapoet.CodeBlock;
import org.springframework.util.ClassUtils;

/**
 * Lets the generated code for {@link GenericBeans} refer to classes by their names. That
 * code is in this package, and can't access the states, commands and entries that are not
 * public.
 */
class GenericBeanAotProcessor implements BeanRegistrationAotProcessor {

	@Override
	public @Nullable BeanRegistrationAotContribution processAheadOfTime(RegisteredBean registeredBean) {
		String factory = registeredBean.getMergedBeanDefinition().getFactoryBeanName();
		boolean generic = OmniPaxosLogAutoConfiguration.LOG_FACTORY.equals(factory)
				|| OmniPaxosLogAutoConfiguration.STATE_FACTORY.equals(factory);
		return generic ? BeanRegistrationAotContribution.withCustomCodeFragments(ByName::new) : null;
	}

	private static final class ByName extends BeanRegistrationCodeFragmentsDecorator {

		ByName(BeanRegistrationCodeFragments usual) {
			super(usual);
		}

		@Override
		public CodeBlock generateNewBeanDefinitionCode(GenerationContext generation, ResolvableType type,
				BeanRegistrationCode code) {
			return CodeBlock.builder()
				.addStatement("$1T $2L = new $1T()", RootBeanDefinition.class, BEAN_DEFINITION_VARIABLE)
				.addStatement("$L.setTargetType($L)", BEAN_DEFINITION_VARIABLE, codeOf(type))
				.build();
		}

		private static CodeBlock codeOf(ResolvableType type) {
			CodeBlock raw = CodeBlock.of("$T.resolveClassName($S, null)", ClassUtils.class, type.toClass().getName());
			if (!type.hasResolvableGenerics()) {
				return CodeBlock.of("$T.forClass($L)", ResolvableType.class, raw);
			}
			return CodeBlock.of("$T.forClassWithGenerics($L, $L)", ResolvableType.class, raw,
					Stream.of(type.getGenerics()).map(ByName::codeOf).collect(CodeBlock.joining(", ")));
		}

		/** Spring converts the names when it calls the factory method. */
		@Override
		public CodeBlock generateSetBeanDefinitionPropertiesCode(GenerationContext generation,
				BeanRegistrationCode code, RootBeanDefinition definition, Predicate<String> attributes) {
			RootBeanDefinition copy = definition.cloneBeanDefinition();
			copy.getConstructorArgumentValues()
				.getIndexedArgumentValues()
				.values()
				.forEach((argument) -> argument.setValue(withNames(argument.getValue())));
			return super.generateSetBeanDefinitionPropertiesCode(generation, code, copy, attributes);
		}

		private static @Nullable Object withNames(@Nullable Object argument) {
			if (argument instanceof List<?> list) {
				return list.stream().map(ByName::withNames).toList();
			}
			return (argument instanceof Class<?> type) ? type.getName() : argument;
		}

	}

}
