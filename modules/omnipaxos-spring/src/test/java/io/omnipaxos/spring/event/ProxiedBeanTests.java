package io.omnipaxos.spring.event;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.spring.event.Seats.Book;
import io.omnipaxos.spring.event.Seats.Booked;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Effects and projections of beans for which Spring provides a proxy. */
class ProxiedBeanTests {

	@Test
	@Tag("full")
	void eachIsFoundOnceBehindInterfacesScopesAndFactories() {
		try (ProjectingApplication application = start(Behind.class)) {
			application.seats().submit(new Book("A1", "Ann")).join();
			Calls calls = application.bean(Calls.class);
			Awaitility.await().until(() -> calls.of.size() >= 4);
			assertThat(calls.of).containsExactlyInAnyOrder("interface", "scope", "factory", "projection");
		}
	}

	@Test
	void methodsThatAProxyDoesNotPassOnAreRefused() {
		assertThatIllegalStateException().isThrownBy(() -> start(FinalMethod.class))
			.withMessageContaining("can't be called through the bean's proxy. Make it public");
		assertThatIllegalStateException().isThrownBy(() -> start(NotOfInterface.class))
			.withMessageContaining("not found in any interface");
	}

	@Test
	void aBeanThatIsMadeTooLateToBeFoundIsRefused() {
		try (ProjectingApplication application = start(Late.class)) {
			assertThatException().isThrownBy(() -> application.bean(BookingListener.class))
				.havingRootCause()
				.withMessageContaining("Declare it as " + BehindInterface.class.getName() + ", or not as lazy");
		}
	}

	private static ProjectingApplication start(Class<?> beans) {
		return new ProjectingApplication(new MemoryStorageFactory("data", 0), ProjectingApplication.database("proxied"),
				beans);
	}

	static class Calls {

		private final List<String> of = new CopyOnWriteArrayList<>();

	}

	interface Listener<E> {

		void on(E event);

	}

	interface BookingListener {

		void on(Booked event);

	}

	@Configuration
	@EnableTransactionManagement
	static class Behind {

		@Bean
		Calls calls() {
			return new Calls();
		}

		@Bean
		BookingListener behindInterface(Calls calls) {
			return new BehindInterface(calls);
		}

		@Bean
		@Scope(proxyMode = ScopedProxyMode.TARGET_CLASS)
		Scoped scoped(Calls calls) {
			return new Scoped(calls);
		}

		@Bean
		Listener<Booked> ofFactory(Calls calls) {
			return new OfFactory(calls);
		}

		@Bean
		@Scope(proxyMode = ScopedProxyMode.TARGET_CLASS)
		Projecting projecting(Calls calls) {
			return new Projecting(calls);
		}

	}

	@Transactional
	record BehindInterface(Calls calls) implements BookingListener {

		@Override
		@Effect(name = "interface")
		public void on(Booked event) {
			this.calls.of.add("interface");
		}

	}

	static class Scoped {

		private final Calls calls;

		Scoped(Calls calls) {
			this.calls = calls;
		}

		@Effect(name = "scope")
		void on(Booked event) {
			this.calls.of.add("scope");
		}

	}

	record OfFactory(Calls calls) implements Listener<Booked> {

		@Override
		@Effect(name = "factory")
		public void on(Booked event) {
			this.calls.of.add("factory");
		}

	}

	@Projection(name = "scoped")
	static class Projecting {

		private final Calls calls;

		Projecting(Calls calls) {
			this.calls = calls;
		}

		@OnEvents
		void on(Booked event) {
			this.calls.of.add("projection");
		}

	}

	@Configuration
	static class Late {

		@Bean
		@Lazy
		BookingListener late() {
			return new BehindInterface(new Calls());
		}

	}

	@Configuration
	@EnableTransactionManagement(proxyTargetClass = true)
	static class FinalMethod {

		@Bean
		Closed closed() {
			return new Closed();
		}

	}

	@Transactional
	static class Closed {

		@Effect(name = "final")
		final void on(Booked event) {
		}

	}

	@Configuration
	@EnableTransactionManagement
	static class NotOfInterface {

		@Bean
		Hidden hidden() {
			return new Hidden();
		}

	}

	@Transactional
	static class Hidden implements Listener<String> {

		@Override
		public void on(String event) {
		}

		@Effect(name = "hidden")
		public void on(Booked event) {
		}

	}

}
