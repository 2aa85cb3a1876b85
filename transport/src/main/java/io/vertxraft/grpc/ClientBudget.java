package io.vertxraft.grpc;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.peer.RateLimitedLog;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the memory that all client streams hold together in incomplete or unread calls and in
 * unsent replies. Beyond the limit, the stream that has made no progress for the longest time is
 * closed. Confined to the server's context.
 */
final class ClientBudget {
  private static final int HEAP_DIVISOR = 4;

  private final long bytesMax;
  private final RateLimitedLog log;

  /** The shares that are not empty, in the order of their last progress. */
  private final Set<Share> holders = new LinkedHashSet<>();

  private long bytes;

  ClientBudget(long bytesMax, RateLimitedLog log) {
    this.bytesMax = bytesMax;
    this.log = log;
  }

  /** Returns a quarter of the heap, but enough for one stream at its limits. */
  static long bytesMax(GrpcTransportOptions options) {
    long stream =
        options.getClientLimits().getBytesInFlightMax()
            + 2 * ((long) options.getMessageBytesMax() + options.getStreamWindowBytes());
    return Math.max(stream, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
  }

  /** Returns whether more bytes would leave half of the budget free. */
  boolean hasSpare(long more) {
    return bytes + more <= bytesMax / 2;
  }

  /** The bytes of one stream. */
  final class Share {
    private final String host;
    private final Runnable abort;
    private long held;

    Share(String host, Runnable abort) {
      this.host = host;
      this.abort = abort;
    }

    /** Records that the client has completed a call or read a reply. */
    void progressed() {
      if (holders.remove(this)) {
        holders.add(this);
      }
    }

    /** Sets the bytes that the stream holds. This may close it or others. */
    void hold(long now) {
      set(now);
      while (now > 0 && bytes > bytesMax) {
        holders.iterator().next().evict();
      }
    }

    private void set(long now) {
      bytes += now - held;
      held = now;
      if (now == 0) {
        holders.remove(this);
      } else {
        holders.add(this);
      }
    }

    private void evict() {
      set(0);
      log.warn(
          "client budget",
          () ->
              format(
                  "clients hold more than %d bytes in incomplete calls and unread replies: closing"
                      + " the slowest connection, from %s. Check that client, or raise -Xmx",
                  bytesMax, host));
      abort.run();
    }
  }
}
