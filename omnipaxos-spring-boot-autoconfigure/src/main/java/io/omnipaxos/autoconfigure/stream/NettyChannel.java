package io.omnipaxos.autoconfigure.stream;

import java.util.concurrent.TimeUnit;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2StreamChannel;
import org.jspecify.annotations.Nullable;

/** Does with the channel of a response what WebFlux has no API for. */
final class NettyChannel {

	/** Only the transport for epoll has this option, and its classes may be absent. */
	private static final ChannelOption<Long> MOST_UNSENT = ChannelOption
		.valueOf("io.netty.channel.epoll.EpollChannelOption#TCP_NOTSENT_LOWAT");

	/** Bytes on their way to the client don't count, so a distant one is no slower. */
	private static final long UNSENT_BYTES = 128 << 10;

	private final Channel channel;

	private final boolean showsProgress;

	private NettyChannel(Channel channel) {
		this.channel = channel;
		this.showsProgress = limitUnsent(channel);
	}

	/** Returns {@code null} if the response is that of another server. */
	static @Nullable NettyChannel of(@Nullable Object nativeResponse) {
		return (nativeResponse instanceof reactor.netty.Connection connection) ? new NettyChannel(connection.channel())
				: null;
	}

	/** A stream of HTTP/2 has no such option, and its socket is not its own to change. */
	private static boolean limitUnsent(Channel channel) {
		try {
			return channel.config().setOption(MOST_UNSENT, UNSENT_BYTES);
		}
		// The client has left already, or the system does not know the option.
		catch (ChannelException ex) {
			return false;
		}
	}

	boolean showsProgress() {
		return this.showsProgress;
	}

	/**
	 * Reactor Netty accepts 128 writes however full the channel is, which is 4 MB for a
	 * client that does not read. Only the event loop sees the writes that were handed to
	 * it before.
	 */
	void whenWritable(Runnable task) {
		this.channel.eventLoop().execute(() -> {
			if (this.channel.isWritable()) {
				task.run();
			}
			else {
				this.channel.pipeline().addFirst(new Waiter(task));
			}
		});
	}

	/**
	 * With HTTP/2, other requests may use the socket, so it stays open. But the shutdown
	 * of the server waits until it has sent GOAWAY, which a full socket never takes.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	void disconnect() {
		closeAtOnce(this.channel);
		if (this.channel instanceof Http2StreamChannel own) {
			own.eventLoop().schedule(() -> {
				Channel server = own.parent().parent();
				if (!server.isOpen() && !hasSiblings(own)) {
					closeAtOnce(own.parent());
				}
				return null;
			}, StreamHub.TICK.toNanos(), TimeUnit.NANOSECONDS);
		}
	}

	/** A stream that was reset counts as active until the socket has taken that frame. */
	private static boolean hasSiblings(Http2StreamChannel own) throws Http2Exception {
		Http2ConnectionHandler http2 = own.parent().pipeline().get(Http2ConnectionHandler.class);
		int id = own.stream().id();
		return http2 != null
				&& http2.connection().forEachActiveStream((one) -> one.id() == id || one.isResetSent()) != null;
	}

	/** Bypasses the handlers, as those of TLS and HTTP/2 would wait for the client. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private static void closeAtOnce(Channel channel) {
		ChannelHandlerContext first = channel.pipeline().firstContext();
		if (first != null) {
			first.close();
		}
	}

	private static final class Waiter extends ChannelInboundHandlerAdapter {

		private final Runnable task;

		Waiter(Runnable task) {
			this.task = task;
		}

		@Override
		public void channelWritabilityChanged(ChannelHandlerContext context) {
			context.fireChannelWritabilityChanged();
			if (context.channel().isWritable() && !context.isRemoved()) {
				context.pipeline().remove(this);
				this.task.run();
			}
		}

	}

}
