package io.omnipaxos.autoconfigure;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Leaves out the settings that only a deployment needs, in a test that runs alone: those
 * of the transport, and those with a variable that is not set.
 */
final class DeploymentSettings extends AbstractBindHandler {

	private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("omnipaxos");

	private static final ConfigurationPropertyName TRANSPORT = PREFIX.append("transport");

	DeploymentSettings(BindHandler parent) {
		super(parent);
	}

	@Override
	public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
		boolean leftOut = TRANSPORT.isAncestorOf(name) || (PREFIX.isAncestorOf(name) && lacksVariable(name, context));
		return leftOut ? null : super.onStart(name, target, context);
	}

	private static boolean lacksVariable(ConfigurationPropertyName name, BindContext context) {
		return context.getBinder().bind(name, Bindable.of(Object.class)).orElse("") instanceof String value
				&& value.contains("${");
	}

}
