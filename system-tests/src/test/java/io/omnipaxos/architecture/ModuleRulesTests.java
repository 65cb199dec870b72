package io.omnipaxos.architecture;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.conditions.ArchConditions.accessClassesThat;
import static com.tngtech.archunit.lang.conditions.ArchConditions.callConstructorWhere;
import static com.tngtech.archunit.lang.conditions.ArchConditions.callMethodWhere;
import static com.tngtech.archunit.lang.conditions.ArchConditions.dependOnClassesThat;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

/** Allowed dependencies between modules. */
@Tag("full")
class ModuleRulesTests {

	/** Modules that each module may use, including itself. */
	private static final Map<String, List<String>> KNOWN_ROOMS = Map.ofEntries( //
			Map.entry("omnipaxos-core", List.of("core")), //
			Map.entry("omnipaxos-support", List.of("core", "support")), //
			Map.entry("omnipaxos-test", List.of("core", "support", "test")), //
			Map.entry("omnipaxos-storage", List.of("core", "support", "storage")), //
			Map.entry("omnipaxos-objects", List.of("objects")), //
			Map.entry("omnipaxos-log", List.of("core", "support", "objects", "node")), //
			Map.entry("omnipaxos-node", List.of("core", "support", "objects", "node")), //
			Map.entry("omnipaxos-work", List.of("core", "support", "objects", "node", "work")), //
			Map.entry("omnipaxos-simulation", List.of("core", "support", "test", "storage", "node", "simulation")), //
			Map.entry("omnipaxos-http", List.of("core", "support", "node", "http")), //
			Map.entry("omnipaxos-spring", List.of("core", "support", "node", "work", "spring")), //
			Map.entry("omnipaxos-spring-boot-autoconfigure",
					List.of("core", "support", "storage", "node", "http", "work", "spring", "autoconfigure")), //
			Map.entry("omnipaxos-spring-boot-test",
					List.of("core", "support", "node", "spring", "autoconfigure", "boot.test")), //
			Map.entry("omnipaxos-spring-boot-starter-cache",
					List.of("core", "support", "node", "spring", "autoconfigure", "cache")), //
			Map.entry("omnipaxos-spring-boot-starter-messaging",
					List.of("core", "support", "node", "spring", "autoconfigure", "messaging")), //
			Map.entry("omnipaxos-spring-boot-starter-bucket4j",
					List.of("core", "support", "node", "spring", "autoconfigure", "bucket4j")), //
			Map.entry("omnipaxos-spring-boot-starter-session",
					List.of("core", "support", "node", "spring", "autoconfigure", "session")), //
			Map.entry("playground", List.of("playground")), //
			Map.entry("sample-kv-app", List.of("core", "node", "work", "spring", "autoconfigure", "sample.kv")));

	/** Internal packages of other modules that a module may use. */
	private static final Map<String, List<String>> SHARED_INTERNALS = Map.ofEntries( //
			Map.entry("omnipaxos-support", List.of("io.omnipaxos.core.internal.log")), //
			Map.entry("omnipaxos-test",
					List.of("io.omnipaxos.support.internal.shared", "io.omnipaxos.core.internal.relay")), //
			Map.entry("omnipaxos-http", List.of("io.omnipaxos.core.internal.relay")), //
			Map.entry("omnipaxos-storage",
					List.of("io.omnipaxos.support.internal.shared", "io.omnipaxos.support.internal.copy",
							"io.omnipaxos.support.internal.repair")), //
			Map.entry("omnipaxos-log",
					List.of("io.omnipaxos.support.internal.shared", "io.omnipaxos.support.internal.copy",
							"io.omnipaxos.support.internal.repair", "io.omnipaxos.core.internal.relay")), //
			Map.entry("omnipaxos-node", List.of("io.omnipaxos.support.internal.copy")), //
			Map.entry("omnipaxos-spring-boot-autoconfigure",
					List.of("io.omnipaxos.support.internal.copy", "io.omnipaxos.node.internal.backup",
							"io.omnipaxos.storage.internal.backup", "io.omnipaxos.storage.internal.move",
							"io.omnipaxos.storage.internal.url", "io.omnipaxos.storage.internal.format",
							"io.omnipaxos.storage.internal.file", "io.omnipaxos.storage.internal.jdbc",
							"io.omnipaxos.storage.internal.rocksdb", "io.omnipaxos.node.internal.inspect",
							"io.omnipaxos.work.internal", "io.omnipaxos.support.internal.shared",
							"io.omnipaxos.node.internal.shared", "io.omnipaxos.spring.internal",
							"io.omnipaxos.spring.internal.jdbc", "io.omnipaxos.spring.internal.work",
							"io.omnipaxos.spring.internal.leader", "io.omnipaxos.spring.internal.integration",
							"io.omnipaxos.spring.internal.shedlock", "io.omnipaxos.http.internal.address",
							"io.omnipaxos.spring.internal.tables", "io.omnipaxos.support.internal.repair",
							"io.omnipaxos.storage.internal.repair", "io.omnipaxos.node.internal.repair")), //
			Map.entry("omnipaxos-spring-boot-test", List.of("io.omnipaxos.spring.internal.tables")), //
			Map.entry("omnipaxos-simulation",
					List.of("io.omnipaxos.support.internal.shared", "io.omnipaxos.node.internal.shared",
							"io.omnipaxos.storage.internal.file", "io.omnipaxos.storage.internal.format")), //
			Map.entry("omnipaxos-spring-boot-starter-cache",
					List.of("io.omnipaxos.spring.internal", "io.omnipaxos.node.state.internal")), //
			Map.entry("omnipaxos-spring-boot-starter-bucket4j", List.of("io.omnipaxos.node.state.internal")), //
			Map.entry("omnipaxos-spring-boot-starter-messaging", List.of("io.omnipaxos.node.state.internal")), //
			Map.entry("omnipaxos-spring-boot-starter-session",
					List.of("io.omnipaxos.node.state.internal", "io.omnipaxos.autoconfigure.internal")), //
			Map.entry("omnipaxos-work",
					List.of("io.omnipaxos.support.internal.shared", "io.omnipaxos.node.lock.internal",
							"io.omnipaxos.node.state.internal")), //
			Map.entry("omnipaxos-spring",
					List.of("io.omnipaxos.support.internal.shared", "io.omnipaxos.node.lock.internal",
							"io.omnipaxos.node.internal.backup", "io.omnipaxos.node.internal.inspect",
							"io.omnipaxos.node.health.internal", "io.omnipaxos.node.state.internal",
							"io.omnipaxos.work.internal")));

	private static final String H2 = "io.omnipaxos.support.internal.h2";

	/** Internal classes of {@code omnipaxos-log} that any module above it may use. */
	private static final DescribedPredicate<JavaClass> PARTICIPANTS = named("io.omnipaxos.node.internal.server",
			"Participants", "InstanceReport")
		.or(named("io.omnipaxos.node.internal.heap", "Room"));

	/**
	 * Classes through which users enter a module. They use its internal packages, and no
	 * other classes outside of these do.
	 */
	private static final String ENTRY = "io\\.omnipaxos\\.(core\\.OmniPaxos|node\\.(OmniPaxos(Config|Node)|ManagedNode)"
			+ "|work\\.(WorkRunner|TestSteps|WorkSchedule|RetryAfterException|StepFailedException)"
			+ "|http\\.(PeerStreams|PeerStreamServlet|PeerStreamHandler|PeerStreamServer|PeerStreamValve)"
			+ "|storage\\.jdbc\\.(JdbcStorageFactory|H2Recovery|H2CommitFinder))(\\$.*)?";

	/**
	 * All except the benchmarks, which may use every module, and which no module uses.
	 */
	static Stream<String> modules() {
		return Project.modules()
			.stream()
			.filter((module) -> Files.isDirectory(module.resolve("src/main/java")))
			.map((module) -> module.getFileName().toString())
			.filter((module) -> !List.of("benchmarks", "capacity", "store").contains(module));
	}

	/** Without this, the rules would pass for modules that are not found. */
	@Test
	void everyModuleIsFoundAndHasARule() {
		assertThat(modules()).containsExactlyInAnyOrderElementsOf(KNOWN_ROOMS.keySet());
	}

	@ParameterizedTest
	@MethodSource("modules")
	void modulesKnowOnlyTheRoomsBelowThem(String module) {
		String[] known = KNOWN_ROOMS.get(module)
			.stream()
			.map((room) -> "io.omnipaxos." + room + "..")
			.toArray(String[]::new);
		noClasses()
			.should(dependOnClassesThat(resideInAnyPackage("io.omnipaxos..").and(resideOutsideOfPackages(known))))
			.check(Project.classesOf(module));
	}

	@ParameterizedTest
	@MethodSource("modules")
	void modulesKeepToTheirRootPackage(String module) {
		List<String> rooms = KNOWN_ROOMS.get(module);
		String own = "io.omnipaxos." + rooms.get(rooms.size() - 1) + "..";
		classes().should().resideInAPackage(own).check(Project.classesOf(module));
	}

	/**
	 * Public types in an internal package are for the neighbouring packages. Modules that
	 * may use {@code objects}, which is all internal, or {@code test} may use all of it.
	 * Every feature may ask for the releases and the format level of its cluster, for
	 * threads, safe text and the protection of H2.
	 */
	@ParameterizedTest
	@MethodSource("modules")
	void internalPackagesAreKnownInTheirModuleOnly(String module) {
		List<String> rooms = KNOWN_ROOMS.get(module);
		String own = "io.omnipaxos." + rooms.get(rooms.size() - 1) + "..";
		String[] allowed = Stream.concat(
				Stream.of(own, "io.omnipaxos.objects..", "io.omnipaxos.test..", "io.omnipaxos.node.internal.release",
						"io.omnipaxos.node.internal.place", "io.omnipaxos.support.internal.format",
						"io.omnipaxos.support.internal.threads", "io.omnipaxos.support.internal.text", H2),
				SHARED_INTERNALS.getOrDefault(module, List.of()).stream())
			.toArray(String[]::new);
		noClasses()
			.should(dependOnClassesThat(
					resideInAnyPackage("io.omnipaxos..internal..").and(resideOutsideOfPackages(allowed))
						.and(not(PARTICIPANTS))))
			.check(Project.classesOf(module));
	}

	/**
	 * The two modules have the same root package, so the rule above misses this. The list
	 * may only get shorter.
	 */
	@Test
	void statesAndLocksUseFewInternalsOfTheLog() {
		JavaClasses log = Project.classesOf("omnipaxos-log");
		assertThat(Project.classesOf("omnipaxos-node")
			.stream()
			.flatMap((type) -> type.getDirectDependenciesFromSelf().stream())
			.map((dependency) -> dependency.getTargetClass().getName())
			.filter((name) -> name.contains(".internal.") && log.contain(name))
			.map((name) -> name.replaceAll(".*\\.|\\$.*", ""))
			.distinct()).containsExactlyInAnyOrder("AppendBudget", "ClockAnswer", "DefaultReplicatedLog", "EventWatch",
					"HistoryLostException", "LogPlace", "LogSubscription", "Participants", "PendingAppend",
					"PieceListener", "ProjectedLog", "Replica", "ReplicaView", "RequestGate", "Room", "Pieces",
					"StateFollower", "StateKeeper", "Subscriptions", "WriteBarrier");
	}

	/**
	 * The application may occupy that pool. The JDK's HTTP client uses it for the answers
	 * of {@code sendAsync}, even if it has an executor.
	 */
	@ParameterizedTest
	@MethodSource("modules")
	void theLibraryDoesNotWaitForTheCommonPool(String module) {
		noClasses().that()
			.resideOutsideOfPackages("io.omnipaxos.simulation..", "io.omnipaxos.playground..")
			.should(callMethodWhere(DescribedPredicate.describe("it uses the common pool",
					(call) -> call.getTargetOwner().getPackageName().startsWith("java.")
							&& call.getName().matches(".*Async|delayedExecutor")
							&& call.getTarget().getRawParameterTypes().stream().noneMatch(type(Executor.class)))))
			.allowEmptyShould(true)
			.check(Project.classesOf(module));
	}

	@ParameterizedTest
	@MethodSource("modules")
	void onePlaceMakesThePools(String module) {
		noClasses().that()
			.resideOutsideOfPackages("io.omnipaxos.support..", "io.omnipaxos.test..", "io.omnipaxos.playground..",
					"io.omnipaxos.simulation..")
			.and()
			.doNotHaveFullyQualifiedName("io.omnipaxos.work.internal.archive.TableConnection")
			.should(callConstructorWhere(target(owner(assignableTo(ThreadPoolExecutor.class)))))
			.orShould(callMethodWhere(target(owner(type(Executors.class))).and(target(nameMatching("new.*")))))
			.allowEmptyShould(true)
			.check(Project.classesOf(module));
	}

	@ParameterizedTest
	@MethodSource("modules")
	void packagesFormNoCycles(String module) {
		slices().assignedFrom(new PackageSlices())
			.should()
			.beFreeOfCycles()
			.ignoreDependency(nameMatching(ENTRY), alwaysTrue())
			.check(Project.classesOf(module));
	}

	/** A write outside of a command would make the replicas diverge. */
	@Test
	void onlyTheStateOfWorkflowsWritesItsFields() {
		String state = "io.omnipaxos.work.internal.state";
		noClasses().that()
			.resideOutsideOfPackage(state)
			.should()
			.setFieldWhere(DescribedPredicate.describe("its class is of the state",
					(access) -> access.getTargetOwner().getPackageName().equals(state)))
			.check(Project.classesOf("omnipaxos-work"));
	}

	@Test
	void thePackagesOfWorkflowsOnlyUseEarlierOnes() {
		List<String> order = Stream
			.of("base", "data", "state", "method", "view", "heap", "archive", "run", "client", "worker")
			.map("io.omnipaxos.work.internal."::concat)
			.toList();
		for (int next = 1; next < order.size(); next++) {
			noClasses().that()
				.resideInAPackage(order.get(next - 1))
				.should(dependOnClassesThat(
						resideInAnyPackage(order.subList(next, order.size()).toArray(String[]::new))))
				.check(Project.classesOf("omnipaxos-work"));
		}
	}

	@ParameterizedTest
	@MethodSource("modules")
	void onePackageKnowsTheInternalsOfH2(String module) {
		noClasses().that()
			.resideOutsideOfPackage(H2)
			.should(dependOnClassesThat(resideInAnyPackage("org.h2..")
				.and(resideOutsideOfPackages("org.h2", "org.h2.api", "org.h2.jdbcx"))))
			.check(Project.classesOf(module));
	}

	/** On the module path, Java refuses two jars that have the same package. */
	@Test
	void noPackageIsSplitBetweenModules() {
		assertThat(modules()
			.flatMap((module) -> Project.classesOf(module).stream().map(JavaClass::getPackageName).distinct()))
			.doesNotHaveDuplicates();
	}

	@Test
	void coreKnowsTheJdkAndJSpecifyOnly() {
		classes().should()
			.onlyDependOnClassesThat()
			.resideInAnyPackage("io.omnipaxos.core..", "java..", "org.jspecify..")
			.check(core());
	}

	/** A storage may name a directory, which the core does not open. */
	@Test
	void coreDoesNoInputOrOutput() {
		noClasses()
			.should(dependOnClassesThat(resideInAnyPackage("java.net..", "java.nio.file..", "java.nio.channels..",
					"java.sql..", "java.util.logging..")
				.and(not(named("java.nio.file", "Path")))))
			.orShould(dependOnClassesThat(
					named("java.io", "File", "FileInputStream", "FileOutputStream", "PrintStream", "RandomAccessFile")))
			.check(core());
	}

	/** A storage in memory draws its identity, unless its creator names one. */
	@Test
	void coreReadsNoClockAndHasNoChance() {
		JavaClasses protocol = core().that(not(type(MemoryStorageFactory.class)));
		noClasses()
			.should(accessClassesThat(named("java.util", "Random", "SplittableRandom", "UUID", "Timer")
				.or(named("java.security", "SecureRandom"))
				.or(resideInAnyPackage("java.util.random..", "java.time.."))))
			.check(protocol);
		noClasses().should().callMethod(System.class, "currentTimeMillis").check(protocol);
		noClasses().should().callMethod(System.class, "nanoTime").check(core());
		noClasses().should().callMethod(Math.class, "random").check(core());
	}

	/**
	 * Types for the communication between readers and the replica's thread may be
	 * thread-safe, but must not wait.
	 */
	@Test
	void coreStartsNoThreadAndWaitsForNone() {
		noClasses()
			.should(dependOnClassesThat(resideInAnyPackage("java.util.concurrent..")
				.and(resideOutsideOfPackages("java.util.concurrent.atomic.."))
				.and(not(named("java.util.concurrent", "ConcurrentHashMap", "ConcurrentHashMap$KeySetView")))))
			.check(core());
		noClasses().should(callMethodWhere(target(owner(type(Thread.class))).and(not(target(name("onSpinWait"))))))
			.check(core());
		noClasses().should().callConstructorWhere(target(owner(assignableTo(Thread.class)))).check(core());
	}

	@ParameterizedTest
	@MethodSource("modules")
	void onlyWhatIsMadeForSpringKnowsIt(String module) {
		if (!module.startsWith("omnipaxos-spring") && !module.equals("sample-kv-app")) {
			noClasses().should()
				.dependOnClassesThat()
				.resideInAPackage("org.springframework..")
				.check(Project.classesOf(module));
		}
	}

	/** A program without a servlet container has no servlets on its class path. */
	@Test
	void protocolNodeAndStoragesKnowNoServlets() {
		for (String module : List.of("omnipaxos-core", "omnipaxos-support", "omnipaxos-storage", "omnipaxos-log",
				"omnipaxos-node", "omnipaxos-test")) {
			noClasses().should()
				.dependOnClassesThat()
				.resideInAPackage("jakarta.servlet..")
				.check(Project.classesOf(module));
		}
	}

	/**
	 * A client that can send bytes to a node must not be able to choose the classes of
	 * the resulting objects. Here, as another class would read all modules again.
	 */
	@ParameterizedTest
	@MethodSource("modules")
	void nothingReadsObjectsWhoseClassesTheSenderChooses(String module) {
		// Session attributes: only from authenticated peers, and with limits.
		noClasses().that()
			.haveNameNotMatching("io\\.omnipaxos\\.session\\.JavaSerialization(\\$.*)?")
			.should(dependOnClassesThat(named("java.io", "ObjectInputStream", "ObjectOutputStream", "Externalizable")
				.or(resideInAnyPackage("java.beans..", "java.rmi.."))
				.or(named("com.fasterxml.jackson.annotation", "JsonTypeInfo"))))
			.check(Project.classesOf(module));
		noClasses().should(callMethodWhere(target(nameMatching("(activate|enable)DefaultTyping.*|setDefaultTyping.*"))))
			.check(Project.classesOf(module));
	}

	@Test
	void everyPackageIsNullMarked() {
		assertThat(Project.sources("src/main/java")).map(Path::getParent)
			.allSatisfy((folder) -> assertThat(Files.readString(folder.resolve("package-info.java")))
				.contains("@NullMarked"));
	}

	private static JavaClasses core() {
		return Project.classesOf("omnipaxos-core");
	}

	private static DescribedPredicate<JavaClass> named(String packageName, String... simpleNames) {
		List<String> names = Arrays.stream(simpleNames).map((name) -> packageName + "." + name).toList();
		return DescribedPredicate.describe("are one of " + names, (type) -> names.contains(type.getName()));
	}

	/** One slice for each package. */
	private static final class PackageSlices implements SliceAssignment {

		@Override
		public SliceIdentifier getIdentifierOf(JavaClass type) {
			return type.getPackageName().startsWith("io.omnipaxos") ? SliceIdentifier.of(type.getPackageName())
					: SliceIdentifier.ignore();
		}

		@Override
		public String getDescription() {
			return "packages";
		}

	}

}
