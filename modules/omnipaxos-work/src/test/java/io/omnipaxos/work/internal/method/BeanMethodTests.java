package io.omnipaxos.work.internal.method;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Orders;
import io.omnipaxos.work.Orders.Order;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.base.Values;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Methods that are not simply declared in the class of their bean. */
class BeanMethodTests {

	@Test
	void anInheritedMethodHasTheTypesOfItsBean() {
		BeanMethod method = of(new OrderImport(), Import.class);
		assertThat(method.name()).isEqualTo("orderImport.run");
		Object argument = List.of(Order.BOOKS);
		assertThat(Values.DEFAULT.read(method.argumentType(), Values.DEFAULT.write(method.argumentType(), argument)))
			.isEqualTo(argument);
		assertThat(method.resultType()).isEqualTo(Order.class);
	}

	@Test
	void aMethodHasTheNameThatItsInterfaceSets() {
		BeanMethod method = of(new Mailer(), Mailer.class);
		assertThat(method.name()).isEqualTo("mail");
		assertThat(method.isOf(Sender.class.getName())).isTrue();
	}

	@Test
	void aMethodOfAClassWithoutANameNeedsOne() {
		assertThatIllegalArgumentException().isThrownBy(() -> of(new OrderImport() {
		}, Import.class)).withMessageContaining("needs a name, because its class has none: set it with @Durable");
	}

	@Test
	void aResultThatIsNotThereYetIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> of(new Later(), Later.class))
			.withMessageContaining("can't be stored: wait for it in a step, and return its result");
	}

	@Test
	void aReleaseHasOneChecksumForAllItsClasses() {
		assertThat(Release.of(Orders.class)).isNotZero()
			.isEqualTo(Release.of(BeanMethodTests.class))
			.isEqualTo(Release.of(Test.class));
		assertThat(Release.of(String.class)).isZero();
	}

	/** Its method may call steps there. */
	@Test
	void aReleaseWithAnotherLibraryIsAnotherOne(@TempDir Path directory) throws IOException, ClassNotFoundException {
		URL own = Orders.class.getProtectionDomain().getCodeSource().getLocation();
		Set<Long> sums = new HashSet<>();
		for (int version = 0; version < 3; version++) {
			Path library = directory.resolve("lib" + version + ".jar");
			try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(library), new Manifest())) {
				jar.putNextEntry(new JarEntry("Shipping.class"));
				jar.write(version / 2);
			}
			try (URLClassLoader loader = new URLClassLoader(new URL[] { own, library.toUri().toURL() }, null)) {
				sums.add(Release.of(loader.loadClass(Order.class.getName())));
			}
		}
		assertThat(sums).hasSize(2);
	}

	private static BeanMethod of(Object bean, Class<?> declaring) {
		Method method = Arrays.stream(declaring.getDeclaredMethods())
			.filter((one) -> !one.isSynthetic())
			.findFirst()
			.orElseThrow();
		return BeanMethod.of(bean, bean.getClass(), method, Values.DEFAULT);
	}

	abstract static class Import<T> {

		@Durable
		T run(List<T> argument, Steps steps) {
			return argument.get(0);
		}

	}

	static class OrderImport extends Import<Order> {

	}

	static class Later {

		@Durable
		CompletableFuture<String> send(String text, Steps steps) {
			return new CompletableFuture<>();
		}

	}

	interface Sender {

		@Durable(name = "mail")
		void send(String text, Steps steps);

	}

	static class Mailer implements Sender {

		@Override
		public void send(String text, Steps steps) {
		}

	}

}
