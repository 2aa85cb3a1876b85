package io.vertxraft.grpc;

import io.netty.channel.Channel;
import io.netty.handler.flush.FlushConsolidationHandler;

/** Combines the calls or replies of one turn of the event loop into one write to the socket. */
final class Flushes {
  private static final String NAME = "raft-flushes";

  private Flushes() {}

  /**
   * Adds the handler above the HTTP/2 codec, so that the messages also share frames.
   *
   * @param channel may be null, and may have several streams
   */
  static void oncePerTurn(Channel channel) {
    if (channel != null && channel.pipeline().get(NAME) == null) {
      int flushesMax = FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES;
      channel.pipeline().addLast(NAME, new FlushConsolidationHandler(flushesMax, true));
    }
  }
}
