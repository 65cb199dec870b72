package io.omnipaxos.bucket4j;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

import io.github.bucket4j.TimeMeter;
import io.github.bucket4j.distributed.proxy.AbstractProxyManager;
import io.github.bucket4j.distributed.proxy.ClientSideConfig;
import io.github.bucket4j.distributed.remote.CommandResult;
import io.github.bucket4j.distributed.remote.Request;
import io.omnipaxos.bucket4j.BucketTable.Remove;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;

/** Bucket4j's way to the buckets in the replicated state. Thread-safe. */
final class ClusterProxyManager extends AbstractProxyManager<String> {

	private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(3);

	private static final int ID_BYTES = 18;

	/** Runs the callbacks of the application, which may block. Idle threads end. */
	private static final Executor CALLBACKS = Pools.elastic(DaemonThread.named("omnipaxos-buckets"));

	private final Replicated<BucketTable> table;

	private final Turns turns;

	private final String prefix;

	ClusterProxyManager(Replicated<BucketTable> table, int maxBuckets, ClientSideConfig config) {
		super(config);
		this.table = table;
		this.prefix = "";
		this.turns = new Turns(table, maxBuckets, config.getClientSideClock().orElse(TimeMeter.SYSTEM_MILLISECONDS),
				config.getRequestTimeoutNanos().orElse(DEFAULT_TIMEOUT.toNanos()));
	}

	private ClusterProxyManager(ClusterProxyManager all, String prefix) {
		super(all.getClientSideConfig());
		this.table = all.table;
		this.prefix = prefix;
		this.turns = all.turns;
	}

	/** Returns a manager whose keys are separate from those of other names. */
	ClusterProxyManager named(String name) {
		return new ClusterProxyManager(this, name + '\0');
	}

	@Override
	protected <T> CommandResult<T> execute(String key, Request<T> request) {
		return join(this.turns.execute(id(this.prefix + key), request));
	}

	@Override
	protected <T> CompletableFuture<CommandResult<T>> executeAsync(String key, Request<T> request) {
		return forApplication(this.turns.execute(id(this.prefix + key), request));
	}

	@Override
	public void removeProxy(String key) {
		join(remove(key));
	}

	@Override
	protected CompletableFuture<Void> removeAsync(String key) {
		return forApplication(remove(key)).thenApply((removed) -> null);
	}

	private CompletableFuture<Boolean> remove(String key) {
		return this.turns.fromCluster(this.table.submit(new Remove(id(this.prefix + key))));
	}

	@Override
	public boolean isAsyncModeSupported() {
		return true;
	}

	@Override
	public boolean isExpireAfterWriteSupported() {
		return true;
	}

	private <T> T join(CompletableFuture<T> answer) {
		try {
			return answer.join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : this.turns.unavailable(ex);
		}
	}

	private <T> CompletableFuture<T> forApplication(CompletableFuture<T> answer) {
		return answer.handleAsync((result, failure) -> join(answer), CALLBACKS);
	}

	/** Clients may choose keys, which may be long or secret. This is a stored format. */
	static String id(String key) {
		try {
			byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8));
			return Base64.getEncoder().encodeToString(Arrays.copyOf(hash, ID_BYTES));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
