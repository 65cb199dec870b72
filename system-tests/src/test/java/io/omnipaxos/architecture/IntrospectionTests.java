package io.omnipaxos.architecture;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lists the classes of the libraries that read stacks, class files or others' private
 * members, each with its reason. Such code can break with any release of what it reads,
 * and no compiler warns of that. The sources are searched, because ArchUnit does not see
 * the texts that name class files and hidden classes.
 */
@Tag("full")
class IntrospectionTests {

	private static final String STACKS = """
			autoconfigure.internal.ProgressWatch: Spring does not tell which thread is creating a lazy bean
			autoconfigure.internal.Surroundings: recognises a test, which must not use the real storage
			autoconfigure.internal.TestPeers: recognises a node that a test starts by hand
			cache.ClusterCache: Spring calls the same put for a miss and for an update
			messaging.Broadcast: logs where a delivery has failed, without the message's data
			node.internal.follow.WebStacks: tells a browser's listener from a task's, only to spare health a false alarm
			node.internal.log.ReplicaEnd: reports where a thread holds up the stop
			objects.internal.json.JsonFailures: copies an exception without the values that it quotes
			objects.internal.shape.RedactedException: copies an exception without the values that it quotes
			session.SessionEvents: logs where a listener has failed, without the session's data
			simulation.internal.jvm.Processor: recognises a wait for a monitor outside of the simulation
			simulation.internal.jvm.VirtualThreads: watches the JDK's thread that unblocks virtual threads
			spring.internal.jdbc.WatchedTransaction: JDBC does not tell whether a driver waits for the server
			support.internal.text.LogLines: copies an exception without its line breaks
			work.internal.PlainCommits: JDBC does not tell whether a step is within a statement or a commit
			work.internal.data.StackTrace: stores where a step has failed, for the console
			work.internal.run.InterruptibleCall: reports where a step was at its timeout
			work.internal.run.PoolShare: a pool does not tell which steps use it or wait for it
			work.internal.run.TestRun: finds the durable method that a unit test has called
			""";

	private static final String CLASS_FILES = """
			autoconfigure.diagnostics.MissingWorkModuleCheck: reflection hides an annotation whose class is missing
			autoconfigure.internal.settings.KnownProperties: only locates its own jar, for the metadata in it
			node.state.CodeVersion: tells the versions of a state's code apart by a digest
			node.state.InexactMath: finds calls whose results depend on the processor
			simulation.internal.jvm.Installation: makes its own classes visible to those of the JDK
			simulation.internal.jvm.Redirection: rewrites the calls whose results are not deterministic
			work.internal.method.DeclaredTypes: nothing else tells the type of an answer that comes early
			work.internal.method.Release: tells the releases of an application apart
			""";

	private static final String PRIVATE_MEMBERS = """
			autoconfigure.H2MigrationCheck: Spring's initializers of a schema don't publish their data sources
			autoconfigure.H2ShutdownOrder: Spring Boot does not tell whether it closes a context at the exit
			autoconfigure.stream.ServletContainers: servlets can't close the socket of a client that does not read
			cache.KeyFields: hashes a key by its fields, as its hash code may differ between JVMs
			cache.Slots: gives equal keys the same slot in every JVM
			cache.ValueDigest: compares values by their fields, as equals often compares only an ID
			http.internal.server.TomcatSocket: waits at Tomcat's socket, which saves two thread switches
			node.state.CommandTypes: recreates the exceptions of the application's commands
			node.state.OtherJvm: creates the application's store in the JVM that checks its commands
			objects.internal.json.Likeness: compares a value with the restored one, field by field
			objects.internal.shape.Bare: restores objects in a cycle, which no constructor can create
			objects.internal.shape.Constructing: restores the application's objects with their constructors
			objects.internal.shape.RedactedException: keeps the class of the exception that it copies
			objects.internal.shape.Shapes: stores the fields of the application's states
			objects.internal.shape.Singletons: restores a singleton as the same object
			session.AttributeCodec: erases credentials without a dependency on Spring Security
			simulation.internal.jvm.VirtualThreads: the JDK has no public way to schedule virtual threads
			spring.internal.leader.LeaderScheduling: calls scheduled methods that are not public, as Spring does
			spring.event.TransactionCheck: finds the databases to which a projection writes
			spring.internal.AnnotatedMethod: calls annotated methods that are not public, as Spring does
			support.internal.h2.CrashRepair: does what H2 leaves undone after a crash
			support.internal.h2.EmbeddedH2: finds H2's shutdown hook, which has to run after the node has stopped
			support.internal.h2.H2Store: wraps the channel of an open database, against power cuts and interrupts
			support.internal.h2.PrivateMembers: looks up H2's members for the other classes of its package
			support.internal.h2.RootLocks: keeps H2's maps from changing while they are stored
			support.internal.h2.TopPages: reads a page from the file that H2 keeps in memory, for a scrub
			support.internal.text.LogLines: keeps the class of the exception that it copies
			work.internal.method.BeanMethod: calls durable methods that are not public
			work.internal.method.Setup: only the serialised form of a method reference names its method
			""";

	private static final Pattern COMMENT = Pattern.compile("\\s*(//|/?\\*)");

	@Test
	void onlyTheListedClassesReadStacks() throws IOException {
		assertListed(STACKS, "StackWalker", "getStackTrace", "getAllStackTraces", "dumpAllThreads", "dumpThreads",
				"getThreadInfo", "getCallerClass");
	}

	@Test
	void onlyTheListedClassesReadClassFiles() throws IOException {
		assertListed(CLASS_FILES, ".class\"", "CLASS_FILE_SUFFIX", "getClassFileName", "ClassReader", "MetadataReader",
				"ClassFileTransformer", "java.lang.classfile");
	}

	@Test
	void onlyTheListedClassesOpenPrivateMembers() throws IOException {
		assertListed(PRIVATE_MEMBERS, "setAccessible", "trySetAccessible", "makeAccessible", "isAccessible =",
				"accessibleConstructor", "privateLookupIn", "DirectFieldAccess", "ReflectionTestUtils",
				"ReflectionFactory", "misc.Unsafe", "PrivateMembers");
	}

	private static void assertListed(String list, String... signs) throws IOException {
		assertThat(list.lines()).as("classes with their reasons").allMatch((line) -> line.matches("[\\w.]+: \\S.*"));
		List<String> found = new ArrayList<>();
		for (Path source : sources()) {
			if (Files.readAllLines(source)
				.stream()
				.anyMatch((line) -> Stream.of(signs).anyMatch(line::contains) && !COMMENT.matcher(line).lookingAt())) {
				found.add(source.toString()
					.replace(File.separatorChar, '.')
					.replaceAll(".*\\.io\\.omnipaxos\\.|\\.\\w+$", ""));
			}
		}
		assertThat(found)
			.as("classes that use one of %s: list a new one with its reason, and remove a stale one", List.of(signs))
			.containsExactlyInAnyOrderElementsOf(list.lines().map((line) -> line.split(":", 2)[0]).toList());
	}

	private static List<Path> sources() throws IOException {
		List<Path> sources = new ArrayList<>();
		for (Path module : Project.modules()) {
			Path main = module.resolve("src/main");
			if (module.getFileName().toString().startsWith("omnipaxos-") && Files.isDirectory(main)) {
				try (Stream<Path> files = Files.walk(main)) {
					files.filter((file) -> file.toString().matches(".*\\.(java|kt)")).forEach(sources::add);
				}
			}
		}
		return sources;
	}

}
