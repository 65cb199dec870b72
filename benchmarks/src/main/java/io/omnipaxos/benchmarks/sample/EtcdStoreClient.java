package io.omnipaxos.benchmarks.sample;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.omnipaxos.benchmarks.system.EtcdProtocol;

/** A client of etcd that uses gRPC, which is faster than its HTTP gateway. */
final class EtcdStoreClient implements StoreClient {

	private final List<ManagedChannel> channels = new CopyOnWriteArrayList<>();

	private final URI server;

	private final ManagedChannel calls;

	EtcdStoreClient(String url) {
		this.server = URI.create(url);
		this.calls = connect();
	}

	private ManagedChannel connect() {
		ManagedChannel channel = ManagedChannelBuilder.forAddress(this.server.getHost(), this.server.getPort())
			.usePlaintext()
			.directExecutor()
			.build();
		this.channels.add(channel);
		return channel;
	}

	@Override
	public void write() {
		ClientCalls.blockingUnaryCall(this.calls, EtcdProtocol.PUT, CallOptions.DEFAULT,
				EtcdProtocol.put("42".getBytes(StandardCharsets.US_ASCII)));
	}

	@Override
	public void read() {
		ClientCalls.blockingUnaryCall(this.calls, EtcdProtocol.RANGE, CallOptions.DEFAULT, EtcdProtocol.range());
	}

	@Override
	public void watch(Runnable changed) {
		CompletableFuture<Boolean> created = new CompletableFuture<>();
		ClientCalls.asyncBidiStreamingCall(connect().newCall(EtcdProtocol.WATCH, CallOptions.DEFAULT),
				new StreamObserver<byte[]>() {

					@Override
					public void onNext(byte[] response) {
						created.complete(true);
						for (int events = EtcdProtocol.eventsIn(response); events > 0; events--) {
							changed.run();
						}
					}

					@Override
					public void onError(Throwable failure) {
						created.completeExceptionally(failure);
					}

					@Override
					public void onCompleted() {
						created.cancel(false);
					}

				})
			.onNext(EtcdProtocol.watch());
		created.join();
	}

	@Override
	public void close() {
		this.channels.forEach(ManagedChannel::shutdownNow);
	}

}
