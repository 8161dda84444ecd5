package failover;

import io.lettuce.core.protocol.CompleteableCommand;
import io.lettuce.core.protocol.RedisCommand;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.time.Duration;

/**
 * Closes a socket after a timeout or READONLY, so that Lettuce resolves the name again and opens
 * another. Use it with REJECT_COMMANDS, or Lettuce sends the unanswered commands a second time.
 */
public final class Reconnect extends ChannelOutboundHandlerAdapter implements NettyCustomizer {
  /** Just under the timeout of a command. The synchronous API ends a late command by cancelling. */
  private static final long LATE = Duration.ofMillis(900).toNanos();

  @Override
  public void afterChannelInitialized(Channel channel) {
    channel.pipeline().addLast(new Reconnect());
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (message instanceof RedisCommand<?, ?, ?> command
        && message instanceof CompleteableCommand<?> future) {
      long sentAt = System.nanoTime();
      future.onComplete(
          (reply, failure) -> {
            boolean timedOut = failure != null && System.nanoTime() - sentAt > LATE;
            var error = command.getOutput() == null ? null : command.getOutput().getError();
            if (timedOut || error != null && error.contains("READONLY")) {
              context.close();
            }
          });
    }
    context.write(message, promise);
  }
}
