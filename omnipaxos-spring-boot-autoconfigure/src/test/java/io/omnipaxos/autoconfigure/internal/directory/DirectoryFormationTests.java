package io.omnipaxos.autoconfigure.internal.directory;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.autoconfigure.internal.ApplicationName;
import io.omnipaxos.autoconfigure.internal.ApplicationName.Origin;
import io.omnipaxos.autoconfigure.internal.SharedDirectoryException;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageIdentityException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.storage.internal.backup.MachineDirectory;
import io.omnipaxos.storage.internal.file.FileStorages;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.MockedStatic;
import org.mockito.Mockito;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * The instances that share a directory have one log, as long as that exists.
 */
@Tag("full")
class DirectoryFormationTests {

	private static final EntryType<String> WORDS = EntryType.of(String.class);

	private static final long BYTES = 10 << 20;

	@TempDir
	private Path path;

	private final List<Running> running = new ArrayList<>();

	@AfterEach
	void stopAll() {
		List.copyOf(this.running).forEach(Running::stop);
	}

	@Test
	void theLogOutlivesEachOfThem() {
		Running first = start("shop");
		first.append("one");
		Running second = start("shop");
		second.append("two");
		first.stop();
		second.append("three");
		second.stop();

		Running third = start("shop");
		third.append("four");
		assertThat(third.words()).containsExactly("one", "two", "three", "four");
	}

	/** What one node does for all would stop otherwise, such as commands that are due. */
	@Test
	void theInstanceThatTakesOverLeads() {
		Running first = start("shop");
		Running second = start("shop");
		second.append("one");
		assertThat(second.node.log(WORDS).isLeader()).isFalse();
		first.stop();
		await().until(second.node.log(WORDS)::isLeader);
	}

	@Test
	void anotherApplicationHasAnotherLog() {
		start("shop").append("a book");
		Running other = start("library");
		other.append("a reader");
		assertThat(other.words()).containsExactly("a reader");
	}

	@Test
	void aNameThatIsThePackageOfAnotherApplicationHasItsOwnDirectory() throws IOException {
		ApplicationName unnamed = new ApplicationName("omnipaxos", "shop", Origin.PACKAGE);
		ApplicationName named = new ApplicationName("shop", "shop", Origin.NAME);
		assertThat(directoryOf(unnamed)).isEqualTo(this.path.resolve("shop"));
		assertThat(directoryOf(named)).isEqualTo(this.path.resolve("shop-name"));
		assertThat(directoryOf(unnamed)).isEqualTo(this.path.resolve("shop"));

		Path renamed = Files.move(this.path.resolve("shop"), this.path.resolve("books"));
		assertThat(directoryOf(new ApplicationName("books", "books", Origin.NAME))).isEqualTo(renamed);
	}

	/** They would write to the log of the original. */
	@Test
	void instancesInACopyOfTheDirectoryDoNotJoinThoseOfTheOriginal() {
		SharedDirectory directory = new SharedDirectory(this.path, "shop");
		directory.publish(URI.create("http://127.0.0.1:7000"));
		directory.claim().close();

		assertThat(directory.writer()).isNull();
	}

	@Test
	void aLogFromAnotherModeIsOnlyAcceptedWithTheNameOfTheApplication() {
		new FileStorages(this.path.resolve("shop/log"), "shop", SharedDirectory.WRITER).close();
		new FileStorages(this.path.resolve("books/log"), "shop", SharedDirectory.WRITER).close();

		new SharedDirectory(this.path.resolve("shop"), "omnipaxos").claim().close();

		new FileStorages(this.path.resolve("shop/log"), "omnipaxos", SharedDirectory.WRITER).close();
		assertThatExceptionOfType(StorageIdentityException.class)
			.isThrownBy(new SharedDirectory(this.path.resolve("books"), "omnipaxos")::claim);
	}

	@Test
	void anApplicationDoesNotStartEmptyNextToALogThatWasRestoredUnderAnotherName() throws IOException {
		ApplicationName shop = new ApplicationName("shop", "shop", Origin.NAME);
		ApplicationName books = new ApplicationName("books", "books", Origin.NAME);
		SharedDirectory.of(this.path, books, "omnipaxos").claim().close();
		MachineDirectory restored = new MachineDirectory(this.path.resolve("kv"));
		new FileStorages(restored.log(), "kv", SharedDirectory.WRITER).close();
		restored.markUnclaimed("kv");

		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class).isThrownBy(() -> directoryOf(shop))
			.withMessageContaining("set it to 'kv'. If");
		assertThat(directoryOf(books)).isEqualTo(this.path.resolve("books"));

		SharedDirectory.of(this.path, new ApplicationName("kv", "kv", Origin.NAME), "kv").claim().close();
		assertThat(directoryOf(shop)).isEqualTo(this.path.resolve("shop"));
	}

	@Test
	void anApplicationDoesNotStartEmptyIfItsLogWasRestoredOneLevelTooHigh() throws IOException {
		ApplicationName shop = new ApplicationName("shop", "shop", Origin.NAME);
		Path folder = this.path.resolve("shop");
		String restored;
		try (FileStorages storage = new FileStorages(folder, "shop", SharedDirectory.WRITER)) {
			restored = storage.storageId();
		}

		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> directoryOf(shop))
			.withMessageContaining(folder.resolve("log").toString());

		Path aside = Files.move(folder, this.path.resolve("aside"));
		Files.move(aside, Files.createDirectory(folder).resolve("log"));
		try (WriterClaim claim = SharedDirectory.of(this.path, shop, "omnipaxos").claim()) {
			assertThat(claim.storage().storageId()).isEqualTo(restored);
		}
	}

	private Path directoryOf(ApplicationName application) {
		return Path.of(SharedDirectory.of(this.path, application, "omnipaxos").toString());
	}

	@Test
	void noneOfThemGetsAVote() {
		Running first = start("shop");
		long follower = start("shop").node.config().server().pid().value();
		assertThat(first.node.changeMembers(MemberChange.adding(follower), Patience.LIMIT)).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("none of them needs a vote");
	}

	/** The log is on the disk, and would be lost. */
	@Test
	void noneOfThemContinuesWithoutTheWriter() {
		Running first = start("shop");
		Running second = start("shop");
		second.append("one");
		// The directory stays locked, as if the process was suspended.
		first.node.close();

		assertThat(second.node.continueAlone()).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("are not in memory");
	}

	@Test
	void theLogIsKeptForInstancesThatStartLater() {
		assertThat(start("shop").node.log(WORDS).trim()).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("Take snapshots instead");
	}

	@Test
	void aDirectoryThatCanNotBeUsedIsNamed() throws IOException {
		Path file = Files.createFile(this.path.resolve("data"));
		assertThatExceptionOfType(SharedDirectoryException.class)
			.isThrownBy(() -> new SharedDirectory(file.resolve("shop"), "shop"))
			.withMessageContaining(file + " is a file, not a directory");
	}

	@Test
	void aRunningWriterKeepsOthersOutWhereLocksDoNot() throws IOException {
		Running first = start("shop");
		first.append("one");
		Running second = startDespiteTheLock("shop");
		second.append("two");
		first.append("three");

		assertThat(second.node.config().server().pid()).isNotEqualTo(SharedDirectory.WRITER);
		assertThat(second.words()).containsExactly("one", "two", "three");
	}

	@Test
	void aWriterThatWasReplacedAnswersNoReads() throws IOException {
		Running first = start("shop");
		first.append("one");
		// As if it had been suspended when the other one asked.
		Files.delete(this.path.resolve("shop/writer"));
		Running second = startDespiteTheLock("shop");
		second.append("two");

		await().untilAsserted(() -> assertThat(first.node.log(WORDS).readBarrier()).failsWithin(Duration.ofSeconds(1)));
		assertThat(second.words()).containsExactly("one", "two");
	}

	/** Its thread may begin late, and would answer for a successor that is suspended. */
	@Test
	void aWriterThatHasEndedAnswersNoProbe() throws IOException {
		new SharedDirectory(this.path, "shop").claim().close();

		Path probe = Files.createFile(this.path.resolve("probe"));

		await().during(Duration.ofMillis(200)).until(() -> Files.exists(probe));
	}

	/** Its next write may be under way, and would overwrite those of its successor. */
	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void onlyAWriterThatMayBeSuspendedIsShutOut(CapturedOutput output) throws IOException {
		SharedDirectory directory = new SharedDirectory(this.path, "shop", Duration.ZERO);
		try (WriterClaim first = directory.claim()) {
			first.storage().open("words");
		}
		Path segment = this.path.resolve("log/log-1/segment-0000000001");
		Path held = Files.createLink(this.path.resolve("held"), segment);

		directory.claim().close();
		assertThat(Files.isSameFile(segment, held)).isTrue();
		assertThat(output).doesNotContain(this.path + " instead of");

		Files.writeString(this.path.resolve("writer"), WriterToken.of(ProcessHandle.current().pid()));
		directory.claim().close();
		assertThat(Files.isSameFile(segment, held)).isFalse();
		assertThat(segment).hasSameBinaryContentAs(held);
		assertThat(output).contains(this.path + " instead of", "does not share locks");
	}

	/** Where locks don't exclude, each would make the copy of the other fail. */
	@Test
	void anInstanceThatCopiesTheLogKeepsOthersOut() throws IOException {
		Files.writeString(this.path.resolve("writer"), WriterToken.of(ProcessHandle.current().pid()));
		FileStorages slow = Mockito.spy(new FileStorages(this.path.resolve("log"), "shop", SharedDirectory.WRITER));
		Mockito.doAnswer((copy) -> {
			assertThatExceptionOfType(StorageUnavailableException.class)
				.isThrownBy(new SharedDirectory(this.path, "shop", Patience.LIMIT)::claim)
				.withMessageContaining("Another process writes");
			return copy.callRealMethod();
		}).when(slow).shutOutEarlierOwner();

		WriterClaim.take(this.path, Duration.ZERO, () -> slow).close();

		Mockito.verify(slow).shutOutEarlierOwner();
	}

	/** As when a container with a full volume was killed. */
	@Test
	void aCopyThatFailsNamesTheWayToStartWithoutIt() throws IOException {
		SharedDirectory directory = new SharedDirectory(this.path, "shop", Duration.ZERO);
		try (WriterClaim first = directory.claim()) {
			first.storage().open("words");
		}
		Files.createDirectory(this.path.resolve("log/log-1/segment-0000000002"));
		Path writer = Files.writeString(this.path.resolve("writer"), WriterToken.of(ProcessHandle.current().pid()));

		assertThatExceptionOfType(StorageException.class).isThrownBy(directory::claim)
			.withMessageContaining("delete " + writer);

		Files.delete(writer);
		directory.claim().close();
	}

	@Test
	void aWriterThatHasCrashedIsReplaced() throws IOException {
		Files.writeString(Files.createDirectory(this.path.resolve("shop")).resolve("writer"),
				UUID.randomUUID().toString());
		assertThat(start("shop").node.config().server().pid()).isEqualTo(SharedDirectory.WRITER);
	}

	/** Such as the root of a volume, which belongs to another user, or an SMB share. */
	@Test
	@EnabledOnOs({ OS.LINUX, OS.MAC })
	void aDirectoryWhosePermissionsCanNotBeChangedStillHidesItsSecret() throws IOException {
		try (MockedStatic<Files> files = Mockito.mockStatic(Files.class, Mockito.CALLS_REAL_METHODS)) {
			files.when(() -> Files.setPosixFilePermissions(this.path, PosixFilePermissions.fromString("rwx------")))
				.thenThrow(new FileSystemException(this.path.toString(), null, "Operation not permitted"));
			Files.setPosixFilePermissions(this.path, PosixFilePermissions.fromString("rwxrwxrwx"));
			assertThat(new SharedDirectory(this.path, "shop").secret()).hasSize(64);
		}
		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(this.path.resolve("secret"))))
			.isEqualTo("rw-------");
	}

	/** Plays a file system that grants every lock. */
	private Running startDespiteTheLock(String application) throws IOException {
		Path log = this.path.resolve(application).resolve("log");
		Path hidden = Files.move(log.resolve("lock"), log.resolve("hidden"));
		System.clearProperty("io.omnipaxos.storage.file.open:" + log.toRealPath());
		// The thread that answers for the writer may be slow.
		Running started = start(new SharedDirectory(this.path.resolve(application), application, Patience.LIMIT),
				application);
		if (Files.notExists(log.resolve("lock"))) {
			Files.move(hidden, log.resolve("lock"));
		}
		return started;
	}

	private Running start(String application) {
		return start(new SharedDirectory(this.path.resolve(application), application), application);
	}

	private Running start(SharedDirectory directory, String application) {
		DirectoryFormation instance = DirectoryFormation.in(directory, application, BYTES);
		OmniPaxosConfig config = instance.config((self) -> Timings.server(self));
		OmniPaxosNode.Builder builder = OmniPaxosNode.builder(config)
			.clusterName(application)
			.storage(instance.storage())
			.transport(instance.openTransport(config.server().limits()))
			.log(WORDS);
		instance.customize(builder);
		OmniPaxosNode node = builder.build();
		instance.start(node);
		Running started = new Running(instance, node);
		this.running.add(started);
		return started;
	}

	private final class Running {

		private final DirectoryFormation instance;

		private final OmniPaxosNode node;

		Running(DirectoryFormation instance, OmniPaxosNode node) {
			this.instance = instance;
			this.node = node;
		}

		void append(String word) {
			CompletableFuture<Appended> appended = this.node.log(WORDS).append(word);
			assertThat(appended).succeedsWithin(Patience.LIMIT);
		}

		List<String> words() {
			ReplicatedLog<String> log = this.node.log(WORDS);
			long decided = log.readBarrier().join();
			return log.read(0, decided).orElseThrow().stream().map(Running::word).toList();
		}

		private static String word(LogEntry<String> entry) {
			return ((LogEntry.Decided<String>) entry).value();
		}

		void stop() {
			if (DirectoryFormationTests.this.running.remove(this)) {
				this.node.close();
				this.instance.close();
			}
		}

	}

}
