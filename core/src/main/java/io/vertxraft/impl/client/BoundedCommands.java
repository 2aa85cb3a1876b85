package io.vertxraft.impl.client;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.RaftCommands;
import java.util.concurrent.Executor;

/**
 * Accepts a limited number of commands at a time. An excess command fails immediately with {@code
 * OVERLOADED}, and the caller can register to be notified of free capacity.
 */
public interface BoundedCommands extends RaftCommands {
  /**
   * Runs the callback once, on any thread, when capacity may be available. The caller must retry
   * once after registering, because capacity may have been released just before.
   */
  void whenRoom(Runnable call);

  /** An ordered series, in which each command is applied after all earlier ones. */
  interface InOrder {
    /** Applies a command like {@link RaftCommands#apply(Buffer)}. A failure ends the series. */
    Future<Buffer> apply(Buffer command);
  }

  /**
   * Starts an ordered series of commands.
   *
   * @param options the options for each command
   */
  InOrder inOrder(ApplyOptions options);

  /** Returns the context for the caller's handlers: its own serial context, if it has one. */
  Executor callerContext();
}
