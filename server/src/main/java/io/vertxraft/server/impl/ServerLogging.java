package io.vertxraft.server.impl;

import java.io.IOException;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Suppresses library log messages about expected events that need no action. */
final class ServerLogging {
  // Strong references: the log manager drops the settings of unreferenced loggers.

  /** Warns that Vert.x registers the same gauge once per event loop. */
  private static final Logger METERS =
      Logger.getLogger("io.micrometer.core.instrument.MeterRegistry");

  /** Logs SEVERE when a peer is killed; the transport detects that itself and reconnects. */
  private static final Logger CONNECTIONS =
      Logger.getLogger("io.vertx.core.net.impl.ConnectionBase");

  /** Warns, with a stack trace, when a client resets its connection between two requests. */
  private static final Logger CHANNELS =
      Logger.getLogger("io.netty.channel.AbstractChannelHandlerContext");

  private ServerLogging() {}

  /** Applies to the whole process. */
  static void quieten() {
    METERS.setLevel(Level.SEVERE);
    CONNECTIONS.setLevel(Level.OFF);
    CHANNELS.setFilter(entry -> !(entry.getThrown() instanceof IOException));
  }
}
