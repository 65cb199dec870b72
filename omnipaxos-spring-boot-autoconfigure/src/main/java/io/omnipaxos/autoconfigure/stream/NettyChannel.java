package io.omnipaxos.autoconfigure.stream;

import java.util.concurrent.Executor;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Runs a task once the channel of a response is writable. Reactor Netty accepts 128
 * writes however full the channel is, which is 4 MB for a client that does not read.
 */
final class NettyChannel implements Executor {

	private final Channel channel;

	private NettyChannel(Channel channel) {
		this.channel = channel;
	}

	/** Tasks run at once if the response is that of another server. */
	static Executor whenWritable(@Nullable Object nativeResponse) {
		return (nativeResponse instanceof reactor.netty.Connection connection) ? new NettyChannel(connection.channel())
				: Runnable::run;
	}

	/** Only the event loop sees the writes that were handed to it before. */
	@Override
	public void execute(Runnable task) {
		this.channel.eventLoop().execute(() -> {
			if (this.channel.isWritable()) {
				task.run();
			}
			else {
				this.channel.pipeline().addFirst(new Waiter(task));
			}
		});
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
