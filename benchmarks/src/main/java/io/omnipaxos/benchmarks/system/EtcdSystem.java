package io.omnipaxos.benchmarks.system;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;

import org.springframework.util.FileSystemUtils;

/**
 * The installed version of etcd, in a separate process, with a gRPC client in this one.
 * Each entry is a new value of the same key.
 */
final class EtcdSystem implements ReplicatedSystem {

	private static final int CLIENTS = 1;

	private final NodeSettings settings;

	private final Path data;

	private final Process server;

	private final ManagedChannel channel;

	private final HttpClient http = HttpClient.newHttpClient();

	private EtcdSystem(NodeSettings settings, Path data) throws IOException {
		this.settings = settings;
		this.data = data;
		String peers = settings.pids()
			.mapToObj((pid) -> name(pid) + "=" + url(settings.reachedAt(pid)))
			.collect(Collectors.joining(","));
		List<String> command = new ArrayList<>(List.of("etcd", "--name", name(settings.pid()), "--data-dir",
				data.toString(), "--listen-client-urls", url(settings.port(CLIENTS)), "--advertise-client-urls",
				url(settings.port(CLIENTS)), "--listen-peer-urls", url(settings.port(NodeSettings.PEERS)),
				"--initial-advertise-peer-urls", url(settings.reachedAt(settings.pid())), "--initial-cluster", peers,
				"--initial-cluster-token", "benchmark-" + settings.reachedAt(1), "--log-level", "warn",
				"--quota-backend-bytes", Long.toString(8L << 30)));
		NodeSettings.failureTimeout()
			.ifPresent((millis) -> command.addAll(
					List.of("--pre-vote=true", "--election-timeout=" + millis, "--heartbeat-interval=" + millis / 10)));
		this.server = new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(settings.directory().resolve("etcd.txt").toFile())
			.start();
		this.channel = ManagedChannelBuilder.forAddress(NodeSettings.HOST, settings.port(CLIENTS))
			.usePlaintext()
			.directExecutor()
			.build();
	}

	static EtcdSystem onDisk(NodeSettings settings) throws IOException {
		return new EtcdSystem(settings, settings.directory().resolve("data"));
	}

	static EtcdSystem inSharedMemory(NodeSettings settings) throws IOException {
		Path data = Files.createTempDirectory(Path.of("/dev/shm"), "etcd-benchmark-");
		return new EtcdSystem(settings, data);
	}

	/** Returns whether etcd is installed. */
	static boolean isInstalled() {
		return List.of(System.getenv("PATH").split(":"))
			.stream()
			.anyMatch((directory) -> Files.isExecutable(Path.of(directory, "etcd")));
	}

	private static String name(int pid) {
		return "node-" + pid;
	}

	private static String url(int port) {
		return "http://%s:%s".formatted(NodeSettings.HOST, port);
	}

	@Override
	public boolean leads() {
		try {
			HttpResponse<String> metrics = this.http.send(
					HttpRequest.newBuilder(URI.create(url(this.settings.port(CLIENTS)) + "/metrics")).build(),
					HttpResponse.BodyHandlers.ofString());
			return metrics.body().lines().anyMatch("etcd_server_is_leader 1"::equals);
		}
		catch (IOException ex) {
			return false;
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public void append(byte[] entry, Completion completion) {
		call(EtcdProtocol.PUT, EtcdProtocol.put(entry), completion);
	}

	@Override
	public void read(Completion completion) {
		call(EtcdProtocol.RANGE, EtcdProtocol.range(), completion);
	}

	private void call(MethodDescriptor<byte[], byte[]> method, byte[] request, Completion completion) {
		ClientCalls.asyncUnaryCall(this.channel.newCall(method, CallOptions.DEFAULT), request,
				new StreamObserver<byte[]>() {

					@Override
					public void onNext(byte[] response) {
					}

					@Override
					public void onError(Throwable failure) {
						completion.completed(failure);
					}

					@Override
					public void onCompleted() {
						completion.completed(null);
					}

				});
	}

	@Override
	public void close() throws IOException {
		this.channel.shutdownNow();
		this.server.destroy();
		try {
			if (!this.server.waitFor(5, TimeUnit.SECONDS)) {
				this.server.destroyForcibly();
			}
		}
		catch (InterruptedException ex) {
			this.server.destroyForcibly();
			Thread.currentThread().interrupt();
		}
		FileSystemUtils.deleteRecursively(this.data);
	}

}
