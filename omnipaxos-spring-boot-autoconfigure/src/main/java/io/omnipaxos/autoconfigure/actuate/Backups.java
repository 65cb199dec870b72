package io.omnipaxos.autoconfigure.actuate;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

import io.omnipaxos.autoconfigure.internal.NodeBackup;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.internal.backup.RunningLogs;
import io.omnipaxos.storage.internal.backup.BackupWriter;
import io.omnipaxos.storage.internal.backup.SharedSource;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.core.io.InputStreamResource;
import org.springframework.util.MimeTypeUtils;

/**
 * Answers requests for a backup with the file. It is written completely before the answer
 * begins, so that the status tells whether it has succeeded, and a slow client does not
 * delay snapshots. Thread-safe.
 */
final class Backups {

	private static final Logger logger = LoggerFactory.getLogger(Backups.class);

	private static final String ACCESS = "management.endpoint.omnipaxos.access";

	private static final int FORBIDDEN = 403;

	private static final int CONFLICT = 409;

	private final Semaphore turn = new Semaphore(1);

	private final OmniPaxosNode node;

	private final boolean allowed;

	Backups(OmniPaxosNode node, boolean allowed) {
		this.node = node;
		this.allowed = allowed;
	}

	/**
	 * A backup has all data, also sessions. So it needs the endpoint's own setting, and
	 * not one that opens all endpoints, such as for the levels of loggers.
	 */
	static Backups asConfigured(OmniPaxosNode node, Environment environment) {
		return new Backups(node, ownAccess(environment) == Access.UNRESTRICTED);
	}

	/**
	 * Returns the access that the endpoint has without the settings for all endpoints.
	 */
	static Access ownAccess(Environment environment) {
		return Binder.get(environment).bind(ACCESS, Access.class).orElseGet(() -> Access.READ_ONLY);
	}

	/**
	 * Returns the operation that takes a backup.
	 * @param kind {@code true}, {@code local} for what this node has without asking the
	 * others, or {@code partial} for that even if workflows have left the heap
	 */
	Operation<Object> operation(String kind) {
		return new Operation<>((who) -> take(who, kind), (reason) -> new OperationAnswer(null, reason),
				(health) -> false);
	}

	private WebEndpointResponse<Object> take(String who, String kind) {
		if (!this.allowed) {
			return refused(who, FORBIDDEN,
					"A backup has all data, so it needs '%s=unrestricted'. Protect the endpoint before you set that"
						.formatted(ACCESS));
		}
		if (!List.of("true", "local", "partial").contains(kind)) {
			throw new IllegalArgumentException(
					"'backup' must be true, or \"local\" for what this node has if there is no majority,"
							+ " or \"partial\" for that even without the workflows that have left the heap");
		}
		if (!this.turn.tryAcquire()) {
			return refused(who, CONFLICT, "This node is writing another backup. Send the request again later");
		}
		logger.info("{} asked for a backup", who);
		try (RunningLogs logs = new RunningLogs(this.node)) {
			return new WebEndpointResponse<>(new InputStreamResource(Channels.newInputStream(write(logs, kind))),
					MimeTypeUtils.APPLICATION_OCTET_STREAM);
		}
		catch (IOException ex) {
			return refused(who, WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
					"The backup can't be written to the directory of 'java.io.tmpdir': " + ex);
		}
		catch (IllegalStateException | ReplicaStoppedException | StorageException ex) {
			return refused(who, WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE, String.valueOf(ex.getMessage()));
		}
		finally {
			this.turn.release();
		}
	}

	/**
	 * Returns a temporary file that only this user can read, and that closing deletes.
	 */
	private FileChannel write(RunningLogs logs, String kind) throws IOException {
		boolean confirmed = kind.equals("true");
		FileChannel file = FileChannel.open(Files.createTempFile("omnipaxos", ".backup"), StandardOpenOption.READ,
				StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
		try {
			if (confirmed && logs.sharedStorage().orElse(null) instanceof JdbcSharedStorage database) {
				confirm(logs, () -> logs.catchUp(NodeBackup.PATIENCE));
				new SharedSource(database, database::logs).writeBackup(Channels.newOutputStream(file),
						this.node.clusterName());
			}
			else {
				NodeBackup source = new NodeBackup(this.node, logs);
				BackupWriter backup = source.write(
						confirmed ? () -> confirm(logs, source::confirmedEnds) : logs::localEnds,
						() -> Channels.newOutputStream(file.truncate(0)));
				if (backup.needsTable() && !kind.equals("partial")) {
					throw new IllegalStateException("Workflows have left the heap, and only the database has them. Send"
							+ " {\"backup\": true}. If the database is lost, send {\"backup\": \"partial\"} for"
							+ " everything except those workflows");
				}
			}
			return file.position(0);
		}
		catch (IOException | RuntimeException ex) {
			file.close();
			throw ex;
		}
	}

	/** Asks the cluster, and then checks that it is the one with the data. */
	private static <T> T confirm(RunningLogs logs, Supplier<T> question) {
		try {
			T answer = question.get();
			logs.checkNotInDoubt();
			return answer;
		}
		catch (IllegalStateException ex) {
			throw new IllegalStateException(
					ex.getMessage()
							+ ". Try again, ask another node, or send {\"backup\": \"local\"} for what this one has",
					ex);
		}
	}

	private static WebEndpointResponse<Object> refused(String who, int status, String reason) {
		logger.warn("{} gets no backup: {}", who, reason);
		return new WebEndpointResponse<>(new OperationAnswer(null, reason), status);
	}

}
