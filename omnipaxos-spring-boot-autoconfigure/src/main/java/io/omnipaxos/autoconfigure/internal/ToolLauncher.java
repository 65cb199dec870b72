package io.omnipaxos.autoconfigure.internal;

import java.util.Arrays;

import io.omnipaxos.storage.tool.StorageTool;

import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Runs the storage tool instead of the application if the first argument is
 * {@code omnipaxos}. Every way to start an application passes arguments, also an image
 * without a shell. The process exits before any setting is read, or any bean is created.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class ToolLauncher implements ApplicationListener<ApplicationStartingEvent> {

	@Override
	public void onApplicationEvent(ApplicationStartingEvent event) {
		String[] arguments = event.getArgs();
		if (arguments != null && arguments.length > 0 && "omnipaxos".equals(arguments[0])) {
			StorageTool.main(Arrays.copyOfRange(arguments, 1, arguments.length));
		}
	}

}
