package io.vertxraft;

import io.vertx.codegen.annotations.Fluent;
import io.vertx.codegen.annotations.Nullable;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.runtime.node.RaftNodes;

/**
 * A duplex stream with end-to-end back-pressure. Written commands are {@linkplain
 * RaftCommands#apply applied}, and their replies are emitted in write order.
 *
 * <p><b>Buffering.</b> A command counts against the limits in {@link CommandStreamOptions} from
 * {@link #write} until its reply has been read. Once the reply arrives, its size counts instead of
 * the command's. {@link #writeQueueFull()} is true when either limit is reached, and the {@link
 * #drainHandler} is called when usage has fallen to half of both. A {@linkplain #pause() paused}
 * reader therefore slows the writer. At twice a limit, a write fails with {@link
 * RaftException.Rejected} ({@code OVERLOADED}); the command is dropped and the stream continues.
 * Replies are buffered until a {@link #handler} consumes them, so a reader is required.
 *
 * <p><b>Overload.</b> If other callers have exhausted the member's in-flight budget, the command
 * and all later ones wait until there is capacity. The writer only sees that the queue stays full.
 *
 * <p><b>Failures.</b> Any other failure ends the stream. No more commands are sent, the replies to
 * earlier commands are delivered, and the {@link #exceptionHandler} then receives a {@link
 * CommandStreamException} that identifies the failed command. Later writes fail in the same way.
 * Commands that were already in flight may still be applied; {@link
 * CommandStreamException#laterReplies()} has their outcomes. A refusal by the application is a
 * reply, not a failure; detect it with {@link CommandRefusedException#in}.
 *
 * <p><b>Threading.</b> Handlers run on the context that created the stream. The futures of {@link
 * #write} and {@link #end()} complete on their caller's context. All methods are thread-safe, and
 * writes from one thread keep their order.
 *
 * <p>If the reader detaches, replies are discarded.
 */
@VertxGen
public interface CommandStream extends WriteStream<Buffer>, ReadStream<Buffer> {
  /**
   * Creates a stream over any {@link RaftCommands}. Prefer {@link RaftCommands#commandStream}: a
   * member signals free capacity, whereas this stream polls every 10 ms.
   *
   * @param commands the target; must preserve the order of calls from one context
   * @param options the stream's buffer limits; copied
   * @throws IllegalStateException if not called on a Vert.x context
   * @throws IllegalArgumentException if an option is invalid
   */
  static CommandStream over(RaftCommands commands, CommandStreamOptions options) {
    return RaftNodes.stream(commands, options);
  }

  /**
   * Applies a command after all previously written commands.
   *
   * @param command opaque bytes; must not be modified until the future completes
   * @return succeeds when the command is applied, even if its reply has not been read. Fails with a
   *     {@link RaftException}, with {@link CommandStreamException} if an earlier command failed, or
   *     with {@link IllegalStateException} after {@link #end()} or {@link #close()}
   */
  @Override
  Future<Void> write(Buffer command);

  /**
   * Stops accepting commands.
   *
   * @return completes after every command is applied, every reply is read and the {@link
   *     #endHandler} has run; fails if the stream fails
   */
  @Override
  Future<Void> end();

  /**
   * Aborts the stream. Unsent commands are dropped and no more replies are delivered; commands in
   * flight may still be applied. Both sides are notified so that pipes end: the writer through its
   * {@link #drainHandler} and the failure of its next write, the reader through its {@link
   * #exceptionHandler}. Has no effect if the stream has already ended.
   */
  void close();

  /**
   * Returns whether the writer should wait for the {@link #drainHandler}. Always false after a
   * command has failed.
   */
  @Override
  boolean writeQueueFull();

  /** Sets {@link CommandStreamOptions#getBytesMax()} of this stream. */
  @Override
  @Fluent
  CommandStream setWriteQueueMaxSize(int bytesMax);

  /**
   * Sets the handler that is called when the queue has drained or the stream has failed. It is
   * called once for each time the queue was full, even if the queue drained before the handler was
   * set, and never after {@link #end()}. The first handler is also called once initially if there
   * is capacity, so that it can start the writer.
   */
  @Override
  @Fluent
  CommandStream drainHandler(@Nullable Handler<Void> handler);

  /**
   * Sets the handler for the stream's failure. It is called at most once, and no handler is called
   * after it. Both sides of the stream share this handler. A writer need not set it, because the
   * future of each write also reports the failure.
   */
  @Override
  @Fluent
  CommandStream exceptionHandler(@Nullable Handler<Throwable> handler);

  /**
   * Sets the handler for replies. Its exceptions are reported to its context, and the stream
   * continues.
   *
   * <p>Replies are buffered while there is no handler. If the reader {@linkplain #resume() resumes}
   * without a handler, as a pipe does when its destination fails, replies are discarded and the
   * writer continues.
   */
  @Override
  @Fluent
  CommandStream handler(@Nullable Handler<Buffer> handler);

  @Override
  @Fluent
  CommandStream pause();

  @Override
  @Fluent
  CommandStream resume();

  @Override
  @Fluent
  CommandStream fetch(long amount);

  /** Sets the handler that is called when the last reply has been read after {@link #end()}. */
  @Override
  @Fluent
  CommandStream endHandler(@Nullable Handler<Void> handler);
}
