package io.omnipaxos.autoconfigure;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;

import io.omnipaxos.support.internal.h2.EmbeddedH2;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Runs the shutdown hook of H2 after the application has stopped. The JVM runs all hooks
 * at once, so H2 would close its database while logs, projections and jobs still write.
 * <p>
 * H2 has no API for this. Adding {@code DB_CLOSE_ON_EXIT=FALSE} to the user's URL is no
 * alternative: H2 refuses that with {@code AUTO_SERVER}, and never closes a file that has
 * a {@code DB_CLOSE_DELAY}.
 */
final class H2ShutdownOrder implements ApplicationListener<ContextRefreshedEvent> {

	private static final Logger logger = LoggerFactory.getLogger(H2ShutdownOrder.class);

	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		try {
			Thread hook = EmbeddedH2.shutdownHook(event.getApplicationContext().getClassLoader());
			if (hook != null && isClosedAtExit(event.getApplicationContext())) {
				EmbeddedH2.withdraw(hook);
				SpringApplication.getShutdownHandlers().add(hook);
			}
		}
		catch (ReflectiveOperationException | InaccessibleObjectException ex) {
			logger.warn("H2 may close its database before this node has stopped, unless its URL has"
					+ " ;DB_CLOSE_ON_EXIT=FALSE. Its shutdown hook can't be delayed: {}", ex.toString());
		}
		catch (IllegalStateException ex) {
			logger.debug("The JVM is already shutting down", ex);
		}
	}

	/**
	 * Without the hook of Spring Boot, its handlers never run, so H2 has to keep its own.
	 * Spring Boot has no API for this either.
	 */
	private static boolean isClosedAtExit(ApplicationContext context) throws ReflectiveOperationException {
		Field field = SpringApplication.class.getDeclaredField("shutdownHook");
		field.setAccessible(true);
		Object hook = field.get(null);
		Method registered = hook.getClass()
			.getDeclaredMethod("isApplicationContextRegistered", ConfigurableApplicationContext.class);
		registered.setAccessible(true);
		return context instanceof ConfigurableApplicationContext && (boolean) registered.invoke(hook, context);
	}

}
