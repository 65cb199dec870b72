package io.omnipaxos.messaging;

import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.messaging.Messages.JsonEvent;
import io.omnipaxos.node.EntryCodec;
import io.omnipaxos.node.JacksonEntryCodec;

import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.Ordered;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/** Publishes each {@link ClusterEvent} at the other instances, too. */
final class EventBridge implements ApplicationListener<PayloadApplicationEvent<?>>, Ordered {

	/** By the name of the class. A name from the log never loads a class. */
	private final Map<String, EntryCodec<Object>> codecs = new HashMap<>();

	private final Broadcast broadcast;

	private final ApplicationContext context;

	@SuppressWarnings("unchecked")
	EventBridge(Broadcast broadcast, ApplicationContext context, List<String> packages) {
		this.broadcast = broadcast;
		this.context = context;
		List<Class<?>> types = scan(context, packages);
		List<String> misplaced = types.stream()
			.filter((type) -> Modifier.isAbstract(type.getModifiers()) || ApplicationEvent.class.isAssignableFrom(type))
			.map(Class::getName)
			.toList();
		if (!misplaced.isEmpty()) {
			throw new IllegalStateException(("@ClusterEvent has no effect on a supertype or an ApplicationEvent: %s."
					+ " Put it on each record that you publish")
				.formatted(String.join(", ", misplaced)));
		}
		types.forEach((type) -> this.codecs.put(type.getName(), JacksonEntryCodec.of((Class<Object>) type)));
	}

	private static List<Class<?>> scan(ApplicationContext context, List<String> packages) {
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false,
				context.getEnvironment()) {

			@Override
			protected boolean isCandidateComponent(AnnotatedBeanDefinition definition) {
				return true;
			}

		};
		scanner.setResourceLoader(context);
		scanner.addIncludeFilter(new AnnotationTypeFilter(ClusterEvent.class, false));
		return packages.stream()
			.flatMap((name) -> scanner.findCandidateComponents(name).stream())
			.<Class<?>>map((found) -> ClassUtils.resolveClassName(String.valueOf(found.getBeanClassName()),
					context.getClassLoader()))
			.toList();
	}

	boolean hasEvents() {
		return !this.codecs.isEmpty();
	}

	/** A listener that fails would keep an event from those after it. */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	/** The sender's thread knows its transaction, and keeps the order. */
	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	public void onApplicationEvent(PayloadApplicationEvent<?> event) {
		Class<?> type = event.getPayload().getClass();
		if (event.getSource() == this || !type.isAnnotationPresent(ClusterEvent.class)) {
			return;
		}
		EntryCodec<Object> codec = this.codecs.get(type.getName());
		if (codec == null) {
			throw new IllegalArgumentException(
					("The @ClusterEvent %s was not found at the start. Move it to the package"
							+ " of the application, or add its package with @AutoConfigurationPackage")
						.formatted(type.getName()));
		}
		JsonEvent json = new JsonEvent(type.getName(),
				new String(codec.encode(event.getPayload()), StandardCharsets.UTF_8));
		WaitingEvents.sendInOrder(() -> this.broadcast.send(json));
	}

	/** Ignores a type that only another release has, as it has no listener here. */
	void deliver(JsonEvent event) {
		EntryCodec<Object> codec = this.codecs.get(event.type());
		if (codec != null) {
			Object payload = codec.decode(event.json().getBytes(StandardCharsets.UTF_8));
			this.context.publishEvent(new PayloadApplicationEvent<>(this, payload));
		}
	}

}
