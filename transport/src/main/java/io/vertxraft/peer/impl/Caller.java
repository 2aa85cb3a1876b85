package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelProgressiveFuture;
import io.netty.channel.ChannelProgressiveFutureListener;
import io.netty.channel.ChannelPromise;
import io.netty.channel.nio.AbstractNioChannel.NioUnsafe;
import java.util.Comparator;

/**
 * A connection that holds part of a {@link Budget}, and its speed. Confined to the port's context.
 */
public class Caller {
  /** A caller that transfers less falls behind. */
  public static final int BYTES_PER_SECOND_MIN = 4 * 1024;

  /** Ends with the caller that is furthest behind or, if none is, has transferred least. */
  public static final Comparator<Caller> SLOWEST_LAST =
      Comparator.comparingLong(Caller::secondsBehind).thenComparingLong(c -> c.balanceBytes);

  /** A steady reader acknowledges bytes in steps of about this size. */
  private static final int STEP_BYTES = 128 * 1024;

  /** The kernels may hold this much for a reader. */
  private static final int KERNEL_BYTES_MAX = 4 * 1024 * 1024;

  /** The state of a connection. */
  public enum Phase {
    /** Without a request or unsent bytes. */
    IDLE,
    /** The caller is sending a request or reading a response. */
    TRANSFER,
    /** The caller waits for the server. */
    WAITING
  }

  /** Null if the {@link Acceptor} has not reported it; then sent bytes are not measured. */
  protected final Channel channel;

  private final String host;
  private long held;
  private long seconds;

  // The bytes that are missing for the minimum rate, with a small and a large credit.
  private long missingBytes;
  private long balanceBytes;

  /** Creates an idle caller. */
  public Caller(String host, Channel channel) {
    this.host = host;
    this.channel = channel;
  }

  /** Returns the remote address, without the port. */
  public final String host() {
    return host;
  }

  /** Returns the current state. */
  public Phase phase() {
    return Phase.IDLE;
  }

  /** Returns the bytes that it holds in memory. */
  public final long held() {
    return held;
  }

  /** Sets {@link #held()}, which must be 0 after {@link #abort}. */
  protected final void hold(Budget budget, long bytes) {
    budget.add(bytes - held);
    held = bytes;
  }

  /** Counts bytes that have been sent or received. */
  protected final void moved(long bytes) {
    missingBytes = Math.max(-STEP_BYTES, missingBytes - bytes);
    balanceBytes = Math.max(-KERNEL_BYTES_MAX, balanceBytes - bytes);
  }

  /** Measures the next transfer by itself. */
  protected final void restart() {
    missingBytes = Math.min(0, missingBytes);
    balanceBytes = 0;
  }

  /** Counts a second. */
  public void tick() {
    seconds++;
    if (phase() != Phase.TRANSFER) {
      missingBytes = Math.min(0, missingBytes);
      balanceBytes = Math.min(0, balanceBytes);
      return;
    }
    missingBytes += BYTES_PER_SECOND_MIN;
    balanceBytes += BYTES_PER_SECOND_MIN;
    if (channel != null && channel.unsafe() instanceof NioUnsafe socket) {
      // The kernel asks for more only when megabytes are sent, but takes more at any time.
      socket.forceFlush();
    } else {
      missingBytes = balanceBytes;
    }
  }

  /** Returns how long it has been open. */
  public long seconds() {
    return seconds;
  }

  /** Returns how far it is behind the minimum rate; never negative. */
  public long secondsBehind() {
    return Math.max(0, missingBytes / BYTES_PER_SECOND_MIN);
  }

  /** Like {@link #secondsBehind}, but allows for all bytes that may be in the kernels. */
  public final long secondsSurelyBehind() {
    return balanceBytes / BYTES_PER_SECOND_MIN;
  }

  /** Describes the speed as the reason for {@link #abort}. */
  public final String pace() {
    return secondsBehind() == 0
        ? "the client had transferred least"
        : format("the client was %d s behind the minimum rate of 4 KiB/s", secondsBehind());
  }

  /** Closes the channel without a flush, which never ends if the other side does not read. */
  public void abort(String reason) {
    ChannelHandlerContext first = channel.pipeline().firstContext();
    var unused = first == null ? channel.close() : first.close();
  }

  /** As the first handler of the channel, measures the bytes for the socket. */
  protected class Writes extends ChannelDuplexHandler {
    /** Receives each change in the size of the buffers that are not completely sent. */
    protected void unsentChanged(int bytes) {}

    @Override
    public void write(ChannelHandlerContext handler, Object message, ChannelPromise promise) {
      int bytes = message instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
      var listener =
          new ChannelProgressiveFutureListener() {
            private long counted;

            @Override
            public void operationProgressed(ChannelProgressiveFuture write, long sent, long all) {
              moved(sent - counted);
              counted = sent;
            }

            @Override
            public void operationComplete(ChannelProgressiveFuture write) {
              unsentChanged(-bytes);
              if (write.isSuccess()) {
                promise.trySuccess();
              } else {
                promise.tryFailure(write.cause());
              }
            }
          };
      unsentChanged(bytes);
      var unused = handler.write(message, handler.newProgressivePromise().addListener(listener));
    }
  }
}
