package io.omnipaxos.session;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.session.MapSession;

import static org.assertj.core.api.Assertions.assertThat;

/** Which attributes the copies of one session save. */
class ClusterSessionTests {

	private final AttributeCodec codec = AttributeCodec
		.javaSerialization(new AllowedClasses(List.of(), List.of("io.omnipaxos")), new DefaultListableBeanFactory());

	private StoredSession stored = new StoredSession(SessionIds.of("id"), 0, 0, 60_000, "", Map.of());

	@Test
	void changeInPlaceIsSavedOnce() {
		request((session) -> session.setAttribute("list", new ArrayList<>()));
		ClusterSession session = find();
		session.<List<String>>getAttribute("list").add("book");
		save(session);
		assertThat(session.changes()).isNull();
		assertThat(find().<List<String>>getAttribute("list")).containsExactly("book");
	}

	@Test
	void newBeanIsSavedAlsoIfItWasOnlyRead() {
		request((session) -> session.setAttribute("bean", "generated"));
		assertThat(find().<String>getAttribute("bean")).isEqualTo("generated");
	}

	@Test
	void beanThatIsRemovedAndCreatedAgainReplacesTheOldOne() {
		request((session) -> session.setAttribute("bean", "old"));
		request((session) -> {
			session.removeAttribute("bean");
			session.setAttribute("bean", "new");
		});
		assertThat(find().<String>getAttribute("bean")).isEqualTo("new");
	}

	@ParameterizedTest
	@ValueSource(strings = { "bean", "other" })
	void firstValueThatReadObjectGeneratesStays(String name) {
		request((session) -> session.setAttribute(name, new Upgraded()));
		ClusterSession first = find();
		ClusterSession second = find();
		for (ClusterSession session : List.of(first, second)) {
			session.setAttribute(name, session.getAttribute(name));
			save(session);
		}
		assertThat(find().<Upgraded>getAttribute(name).token).isEqualTo(first.<Upgraded>getAttribute(name).token);
	}

	@Test
	void readerOfAnOlderReleaseDoesNotDropWhatItDoesNotKnow() {
		request((session) -> session.setAttribute("bean", new Downgraded()));
		ClusterSession reader = find();
		assertThat(reader.<Downgraded>getAttribute("bean").newField).isNull();
		assertThat(reader.changes()).isNull();
	}

	@ParameterizedTest
	@MethodSource
	void readingSavesNothing(Object value) {
		this.stored = new StoredSession(SessionIds.of("id"), 0, 0, -1, "",
				Map.of("any", this.codec.encode("any", value)));
		ClusterSession reader = find();
		assertThat(reader.<Object>getAttribute("any")).isNotNull();
		assertThat(reader.changes()).isNull();
	}

	static Stream<Object> readingSavesNothing() {
		return Stream.of("text", new Site.Cart(), new Upgraded(), new Salted(), new Connected());
	}

	@Test
	void newObjectIsSavedAlsoIfItEqualsTheOneThatWasRead() {
		request((session) -> session.setAttribute("mode", "dark"));
		ClusterSession later = find();
		assertThat(later.<String>getAttribute("mode")).isEqualTo("dark");
		request((session) -> session.setAttribute("mode", "light"));
		later.setAttribute("mode", "dark");
		save(later);
		assertThat(find().<String>getAttribute("mode")).isEqualTo("dark");
	}

	@Test
	void timeoutOfZeroMeansNever() {
		request((session) -> session.setMaxInactiveInterval(Duration.ZERO));
		assertThat(this.stored.end()).isEqualTo(StoredSession.NEVER);
	}

	@ParameterizedTest
	@ValueSource(strings = { "bean", "other" })
	void changeInPlaceDoesNotUndoARemoval(String name) {
		request((session) -> session.setAttribute(name, new ArrayList<>()));
		ClusterSession slow = find();
		List<String> cart = slow.getAttribute(name);
		request((session) -> session.removeAttribute(name));
		for (String item : List.of("before the answer", "after it")) {
			cart.add(item);
			save(slow);
			assertThat(this.stored.attributes()).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "bean", "other" })
	void changeInPlaceOutlastsAReaderThatWritesOtherBytes(String name) {
		request((session) -> session.setAttribute(name, new Site.Cart()));
		ClusterSession slow = find();
		slow.<Site.Cart>getAttribute(name).vouchers.add("spring");
		request((session) -> session.setAttribute(name, session.getAttribute(name)));
		save(slow);
		assertThat(find().<Site.Cart>getAttribute(name).vouchers).containsExactly("spring");
	}

	@Test
	void readerThatFillsAFieldDoesNotUndoAReplacement() {
		request((session) -> session.setAttribute("address", new Cached("old")));
		ClusterSession slow = find();
		assertThat(slow.<Cached>getAttribute("address").label()).isEqualTo("to old");
		request((session) -> session.setAttribute("address", new Cached("new")));
		save(slow);
		assertThat(find().<Cached>getAttribute("address").label()).isEqualTo("to new");
	}

	private void request(Consumer<ClusterSession> action) {
		ClusterSession session = find();
		action.accept(session);
		save(session);
	}

	private ClusterSession find() {
		MapSession session = new MapSession("id");
		this.stored.attributes().forEach((name, bytes) -> session.setAttribute(name, this.codec.decode(name, bytes)));
		return new ClusterSession(session, "id", this.stored.attributes(), this.codec, Set.of("bean"), null);
	}

	private void save(ClusterSession session) {
		Changes changes = session.changes();
		if (changes != null) {
			this.stored = changes.applyTo(this.stored, this.stored.ids());
			session.saved(changes);
		}
	}

	static class Cached implements Serializable {

		private final String street;

		private String label;

		Cached(String street) {
			this.street = street;
		}

		String label() {
			this.label = (this.label != null) ? this.label : "to " + this.street;
			return this.label;
		}

	}

	static class Upgraded implements Serializable {

		private UUID token;

		private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
			in.defaultReadObject();
			this.token = (this.token != null) ? this.token : UUID.randomUUID();
		}

	}

	static class Downgraded implements Serializable {

		private String newField = "value";

		private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
			in.defaultReadObject();
			this.newField = null;
		}

	}

	/** Has other bytes each time. */
	static class Salted implements Serializable {

		private void writeObject(ObjectOutputStream out) throws IOException {
			out.defaultWriteObject();
			out.writeUTF(UUID.randomUUID().toString());
		}

	}

	/** Can't be written once it has been read. */
	static class Connected implements Serializable {

		Object connection;

		private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
			in.defaultReadObject();
			this.connection = new Object();
		}

	}

}
