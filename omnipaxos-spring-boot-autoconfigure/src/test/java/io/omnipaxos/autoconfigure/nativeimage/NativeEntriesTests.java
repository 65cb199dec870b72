package io.omnipaxos.autoconfigure.nativeimage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.ReplicatedEntry;
import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.JacksonEntryCodec;
import io.omnipaxos.node.Snapshotter;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.type.TypeReference;

import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.FileSystemGeneratedFiles;
import org.springframework.aot.generate.GeneratedFiles;
import org.springframework.aot.generate.GeneratedFiles.Kind;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.javapoet.ClassName;

import static org.assertj.core.api.Assertions.assertThat;

/** What a build ahead of time generates for the entries and states of an application. */
class NativeEntriesTests {

	private final RuntimeHints hints = process(new InMemoryGeneratedFiles()).getRuntimeHints();

	@Test
	void entriesAreReadAndWrittenInANativeImage() {
		assertThatIsBound(Placed.class, "item");
	}

	@Test
	void membersOfASealedFamilyAreReadAndWritten() {
		assertThatIsBound(Event.Opened.class, "by");
		assertThatIsBound(Event.Closed.class, "why");
	}

	@Test
	void snapshotsAreReadAndWrittenAndMade() {
		assertThatIsBound(Count.class, "orders");
		assertThat(RuntimeHintsPredicates.reflection()
			.onType(Counter.class)
			.withMemberCategory(MemberCategory.INVOKE_DECLARED_CONSTRUCTORS)).accepts(this.hints);
	}

	@Test
	void entriesOfATypeThatTheApplicationDefinesAreReadAndWritten() {
		assertThatIsBound(Note.class, "text");
	}

	@Test
	void aStateIsStoredAndItsCommandsAreReadAndWritten() {
		assertThatIsBound(Fill.class, "amount");
		assertThatIsBound(Level.class, "now");
		for (Class<?> held : List.of(Tank.class, Drop.class)) {
			assertThat(RuntimeHintsPredicates.reflection()
				.onType(held)
				.withMemberCategories(MemberCategory.INVOKE_DECLARED_CONSTRUCTORS,
						MemberCategory.ACCESS_DECLARED_FIELDS))
				.accepts(this.hints);
		}
	}

	@Test
	void whatTheLibraryKeepsOfItsOwnIsReadAndWritten() throws ClassNotFoundException {
		assertThatIsBound(Class.forName("io.omnipaxos.node.lock.LockTable$Take"), "ticket");
		assertThatIsBound(Class.forName("io.omnipaxos.node.lock.LockTable$Taken"), "granted");
		assertThatIsBound(Class.forName("io.omnipaxos.spring.internal.integration.MetadataTable$Put"), "key");
		assertThat(RuntimeHintsPredicates.reflection()
			.onType(Class.forName("io.omnipaxos.node.lock.LockTable$Grant"))
			.withMemberCategory(MemberCategory.ACCESS_DECLARED_FIELDS)).accepts(this.hints);
	}

	/** Like the states of the starters, none of this application's types is public. */
	@Test
	@Tag("full")
	void theGeneratedCodeCompiles(@TempDir Path directory) throws IOException {
		process(new FileSystemGeneratedFiles(directory)).writeGeneratedContent();
		List<String> arguments = new ArrayList<>(
				List.of("-proc:none", "-d", directory.toString(), "-cp", System.getProperty("java.class.path")));
		try (Stream<Path> files = Files.walk(directory)) {
			files.map(Path::toString).filter((file) -> file.endsWith(".java")).forEach(arguments::add);
		}
		ByteArrayOutputStream errors = new ByteArrayOutputStream();
		int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
		assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
	}

	/** A log without its type could be injected in the place of any other. */
	@Test
	void aLogKeepsATypeThatHasAWildcard() throws IOException {
		InMemoryGeneratedFiles files = new InMemoryGeneratedFiles();
		process(files).writeGeneratedContent();
		List<String> lines = new ArrayList<>();
		for (String path : files.getGeneratedFiles(Kind.SOURCE).keySet()) {
			files.getGeneratedFileContent(Kind.SOURCE, path).lines().forEach(lines::add);
		}
		assertThat(lines).anySatisfy((line) -> assertThat(line).contains("setTargetType", "ReplicatedLog", "Batch"));
	}

	private void assertThatIsBound(Class<?> type, String component) {
		assertThat(RuntimeHintsPredicates.reflection()
			.onType(type)
			.withMemberCategory(MemberCategory.INVOKE_DECLARED_CONSTRUCTORS)).accepts(this.hints);
		assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(type, component)).accepts(this.hints);
	}

	private static DefaultGenerationContext process(GeneratedFiles files) {
		DefaultGenerationContext generation = generationFor(Application.class, files);
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			TestPropertyValues.of("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1").applyTo(context);
			context.register(Application.class, OmniPaxosLogAutoConfiguration.class, OmniPaxosAutoConfiguration.class);
			new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
		}
		return generation;
	}

	/** The class that generates names differs between Spring 7.0 and 7.1. */
	private static DefaultGenerationContext generationFor(Class<?> application, GeneratedFiles files) {
		Constructor<?> context = Stream.of(DefaultGenerationContext.class.getConstructors())
			.filter((constructor) -> constructor.getParameterCount() == 2)
			.findFirst()
			.orElseThrow();
		try {
			Object names = context.getParameterTypes()[0].getConstructor(ClassName.class)
				.newInstance(ClassName.get(application));
			return (DefaultGenerationContext) context.newInstance(names, files);
		}
		catch (ReflectiveOperationException ex) {
			throw new AssertionError("This version of Spring generates code in another way", ex);
		}
	}

	@ReplicatedEntry(snapshotter = Counter.class)
	record Placed(String item) {

	}

	record Count(long orders) {

	}

	static class Counter implements Snapshotter<Placed, Count> {

		@Override
		public Count create(List<Placed> entries) {
			return new Count(entries.size());
		}

		@Override
		public Count merge(Count base, Count delta) {
			return new Count(base.orders() + delta.orders());
		}

	}

	@ReplicatedEntry
	sealed interface Event {

		record Opened(String by) implements Event {

		}

		record Closed(String why) implements Event {

		}

	}

	@ReplicatedState
	static class Tank {

		private final List<Drop> drops = new ArrayList<>();

	}

	static class Drop {

	}

	record Level(int now) {

	}

	record Fill(int amount) implements Command<Tank, Level> {

		@Override
		public Level applyTo(Tank tank, Applied at) {
			tank.drops.add(new Drop());
			return new Level(tank.drops.size());
		}

	}

	record Note(String text) {

	}

	record Batch<T>(int size) {

	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	static class Application {

		@Bean
		EntryType<Note> notes() {
			return EntryType.of(Note.class);
		}

		@Bean
		EntryType<Batch<?>> batches() {
			return new EntryType<>("batches", JacksonEntryCodec.of(new TypeReference<Batch<?>>() {
			}), null);
		}

		@Bean
		EntryType<byte[]> raw() {
			return EntryType.ofBytes("raw");
		}

	}

}
