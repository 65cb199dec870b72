package io.omnipaxos.boot.test;

import java.util.List;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.test.context.AnnotatedClassFinder;

/** Manages the cluster of a test class with {@link OmniPaxosTest @OmniPaxosTest}. */
class OmniPaxosExtension implements BeforeAllCallback, ParameterResolver, AfterEachCallback {

	private static final Namespace NAMESPACE = Namespace.create(OmniPaxosExtension.class);

	@Override
	public void beforeAll(ExtensionContext context) {
		if (owner(context).equals(context)) {
			// This extension was not called for the classes around the annotated one.
			context.getEnclosingTestClasses().forEach(IgnoredAnnotations::warnOfThoseIn);
		}
		IgnoredAnnotations.warnOfThoseIn(context.getRequiredTestClass());
	}

	@Override
	public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
		return parameter.getParameter().getType() == TestCluster.class;
	}

	@Override
	public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
		ExtensionContext owner = owner(context);
		return owner.getStore(NAMESPACE)
			.computeIfAbsent(TestCluster.class, (key) -> start(owner.getRequiredTestClass()), TestCluster.class);
	}

	/** The outermost annotated class: nested ones share its cluster. */
	private static ExtensionContext owner(ExtensionContext context) {
		ExtensionContext owner = context;
		ExtensionContext next = context;
		while (next.getTestClass().isPresent()) {
			boolean annotated = AnnotationSupport.isAnnotated(next.getTestClass(), OmniPaxosTest.class);
			boolean ofClass = next.getTestMethod().isEmpty();
			owner = (annotated && ofClass) ? next : owner;
			next = next.getParent().orElseThrow();
		}
		return owner;
	}

	private static TestCluster start(Class<?> test) {
		OmniPaxosTest settings = AnnotationSupport.findAnnotation(test, OmniPaxosTest.class).orElseThrow();
		Class<?>[] classes = (settings.classes().length > 0) ? settings.classes()
				: new Class<?>[] { applicationOf(test) };
		return TestCluster.start(settings.nodes(), List.of(classes), List.of(settings.properties()), settings.web());
	}

	private static Class<?> applicationOf(Class<?> test) {
		Class<?> application = new AnnotatedClassFinder(SpringBootConfiguration.class).findFromClass(test);
		if (application == null) {
			throw new IllegalStateException(
					"There is no @SpringBootApplication in the package of %s or above: name it with @OmniPaxosTest(classes = ...)"
						.formatted(test.getName()));
		}
		return application;
	}

	@Override
	public void afterEach(ExtensionContext context) {
		TestCluster cluster = owner(context).getStore(NAMESPACE).get(TestCluster.class, TestCluster.class);
		if (cluster != null) {
			cluster.restore();
		}
	}

}
