package io.omnipaxos.autoconfigure.diagnostics;

import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.convert.ConverterNotFoundException;

/**
 * Explains a single value for a property that has one for each durable method. Spring
 * Boot only says that it has no converter.
 */
@Order(Ordered.HIGHEST_PRECEDENCE + 100)
class MissingMethodNameFailureAnalyzer extends AbstractFailureAnalyzer<BindException> {

	private static final String PREFIX = "omnipaxos.work.";

	private static final Set<String> WITH_DEFAULT = Set.of("attempts", "timeout");

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, BindException cause) {
		String name = cause.getName().toString();
		if (!name.startsWith(PREFIX) || cause.getTarget().getType().toClass() != Map.class
				|| !(cause.getCause() instanceof ConverterNotFoundException)) {
			return null;
		}
		String setting = name.substring(PREFIX.length());
		String forAll = WITH_DEFAULT.contains(setting) ? " For all jobs, set '%sjobs.%s'.".formatted(PREFIX, setting)
				: "";
		return new FailureAnalysis("The property '%s' needs the name of a method.".formatted(name),
				"Add the name, as in '%s.receipts.send'.%s".formatted(name, forAll), cause);
	}

}
