package io.omnipaxos.session;

import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import javax.naming.NamingException;

import io.omnipaxos.session.SessionTable.Outcome;
import jakarta.servlet.ServletException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.serializer.support.SerializingConverter;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrations;
import org.springframework.validation.BeanPropertyBindingResult;
import org.springframework.web.servlet.FlashMap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

@ExtendWith(OutputCaptureExtension.class)
class AttributeCodecTests {

	private final AttributeCodec codec = codec("io.omnipaxos.shop.web");

	private final AttributeCodec unfiltered = codec("com.example", "*");

	@Test
	void ordinaryValuesComeBack() {
		Object value = new HashMap<>(Map.of("set", new HashSet<>(List.of(1, 2)), "cart", new Cart("book")));
		assertThat(this.codec.decode("any", this.codec.encode("any", value))).isEqualTo(value);
	}

	@Test
	void classOfAnotherReleaseIsNamedWithoutTheValue(CapturedOutput output) {
		String bytes = new String(this.codec.encode("cart", new Cart("confidential")), StandardCharsets.ISO_8859_1);
		assertThat(this.codec.decode("cart", bytes.replace("$Cart", "$Gone").getBytes(StandardCharsets.ISO_8859_1)))
			.isNull();
		assertThat(output).contains("'cart'", "$Gone").doesNotContain("confidential");
	}

	@ParameterizedTest
	@MethodSource
	void usualValuesNeedNoSetting(Object value) {
		AttributeCodec other = codec("com.example");
		assertThat(other.decode("any", other.encode("any", value))).hasSameClassAs(value);
	}

	static Stream<Object> usualValuesNeedNoSetting() {
		FlashMap flash = new FlashMap();
		flash.put("errors", new BeanPropertyBindingResult("form", "name"));
		return Stream.of(new int[][] { { 1 } }, new Timestamp(0), ZonedDateTime.parse("2020-01-01T00:00Z"),
				TimeZone.getTimeZone("Europe/Paris"), BigDecimal.TEN, URI.create("/cart"), Locale.UK, flash,
				new ConcurrentSkipListMap<>(Map.of("key", List.of(UUID.randomUUID()))), Outcome.SAVED,
				new IllegalStateException(new ServletException(new NamingException())));
	}

	/** Keycloak's metadata has a nested object, which is stored with each token. */
	@Test
	void registrationOfAnOAuth2ClientNeedsNoSetting() {
		Map<String, Object> metadata = Map.of("issuer", "https://idp.example", "authorization_endpoint",
				"https://idp.example/auth", "token_endpoint", "https://idp.example/token", "jwks_uri",
				"https://idp.example/keys", "subject_types_supported", List.of("public"), "mtls_endpoint_aliases",
				Map.of("token_endpoint", "https://idp.example/mtls"));
		ClientRegistration client = ClientRegistrations.fromOidcConfiguration(metadata).clientId("shop").build();
		ClientRegistration copy = (ClientRegistration) this.codec.decode("any", this.codec.encode("any", client));
		assertThat(copy.getProviderDetails().getConfigurationMetadata()).containsKey("mtls_endpoint_aliases");
	}

	@Test
	@SuppressWarnings("ReferenceEquality")
	void proxyOfASingletonIsStoredByItsNameAndOtherProxiesAreRefused() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		Object service = new ProxyFactory(new Gadget()).getProxy();
		beans.registerSingleton("service", service);
		AttributeCodec withBeans = AttributeCodec.javaSerialization(new AllowedClasses(List.of(), List.of()), beans);
		byte[] bytes = withBeans.encode("any", List.of(service, service));
		assertThat((List<?>) withBeans.decode("any", bytes)).hasSize(2).allMatch((bean) -> bean == service);
		assertThat(this.codec.decode("any", bytes)).as("in a release without the bean").isNull();
		assertThatIllegalArgumentException()
			.isThrownBy(() -> withBeans.encode("any", new ProxyFactory(new Gadget()).getProxy()))
			.withMessageContaining("transient")
			.withMessageNotContaining("allowed-packages");
	}

	@Test
	void classOfALibraryIsNeitherWrittenNorCreated(CapturedOutput output) {
		AttributeCodec other = codec("com.example");
		List<Object> value = List.of((Object) new Gadget[] { new Gadget() });
		assertThatIllegalArgumentException().isThrownBy(() -> other.encode("cart", value))
			.withMessageContainingAll("'cart'", "$Gadget", "omnipaxos.session.allowed-packages");
		byte[] forged = this.unfiltered.encode("cart", value);
		int created = Gadget.created.get();
		assertThat(other.decode("cart", forged)).isNull();
		assertThat(Gadget.created).hasValue(created);
		assertThat(output).contains("$Gadget", "omnipaxos.session.allowed-packages");
	}

	@Test
	void proxyIsNotRead() {
		Object proxy = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Runnable.class },
				new Gadget());
		assertThat(this.codec.decode("any", this.unfiltered.encode("any", proxy))).isNull();
		assertThat(this.codec.decode("any", this.unfiltered.encode("any", new SingletonTargetSource("any")))).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "io.omnipaxos", " io.omnipaxos.session.* ", "io.omnipaxos.**",
			"io.omnipaxos.session.AttributeCodecTests.Cart", "io.omnipaxos.session.AttributeCodecTests$Cart" })
	void settingAllowsAPackageOrAClass(String allowed) {
		AttributeCodec other = codec("com.example", allowed);
		assertThat(other.decode("any", other.encode("any", new Cart("book")))).isEqualTo(new Cart("book"));
	}

	@Test
	void partOfANameAllowsNothing() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> codec("io.omni", "io.omni", "").encode("any", new Cart("")));
	}

	@Test
	void valueThatIsNestedTooDeeplyIsNeitherWrittenNorRead() {
		Object nested = Stream.<Object>iterate("", (inner) -> new Object[] { inner })
			.skip(200)
			.findFirst()
			.orElseThrow();
		assertThatIllegalArgumentException().isThrownBy(() -> this.codec.encode("any", nested))
			.withMessageContaining("nested more than 100");
		assertThat(this.codec.decode("any", new SerializingConverter().convert(nested))).isNull();
	}

	@Test
	void arrayThatIsLongerThanItsBytesIsNotAllocated() {
		byte[] bytes = this.codec.encode("any", new long[0]);
		ByteBuffer.wrap(bytes).putInt(bytes.length - Integer.BYTES, Integer.MAX_VALUE - 10);
		assertThat(this.codec.decode("any", bytes)).isNull();
	}

	@Test
	void valueThatIsNotSerializableIsNamedWithoutItsContent() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.codec.encode("cart", Optional.of("confidential")))
			.withMessageContainingAll("'cart'", "java.util.Optional")
			.withMessageNotContaining("confidential");
	}

	private static AttributeCodec codec(String application, String... allowed) {
		return AttributeCodec.javaSerialization(new AllowedClasses(List.of(allowed), List.of(application)),
				new DefaultListableBeanFactory());
	}

	record Cart(String item) implements Serializable {
	}

	/** Runs code when it is read. */
	record Gadget() implements Serializable, InvocationHandler {

		static final AtomicInteger created = new AtomicInteger();

		Gadget {
			created.incrementAndGet();
		}

		@Override
		public Object invoke(Object proxy, Method method, Object[] arguments) {
			return "called";
		}

	}

}
