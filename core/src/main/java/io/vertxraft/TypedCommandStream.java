package io.vertxraft;

import io.vertx.codegen.annotations.Nullable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.runtime.node.RaftNodes;

/**
 * A {@link CommandStream} with application-defined command and reply types, and otherwise the same
 * contract. Created by {@link TypedCommands#commandStream}.
 *
 * <p>If a command cannot be encoded, its write fails with {@link CodecException} and the stream
 * continues. If the members cannot decode a command, or its reply cannot be encoded or decoded, the
 * stream fails; {@link CodecException#isApplied()} of the cause indicates whether the command was
 * applied. If the application refuses a command, its write fails with {@link
 * CommandRefusedException}, no reply is emitted, and the stream continues. A stream of {@link
 * TypedCommands#withOutcomes()} instead emits one outcome for each command, including refusals and
 * unreadable replies.
 *
 * @param <C> the command type
 * @param <R> the reply type
 */
public interface TypedCommandStream<C, R> extends WriteStream<C>, ReadStream<R> {
  /**
   * Creates a typed stream over any commands target, like {@link CommandStream#over}.
   *
   * @param commands the target
   * @param options the stream's buffer limits; copied
   * @throws IllegalStateException if {@code commands} wraps a custom implementation and this is not
   *     called on a Vert.x context
   * @throws IllegalArgumentException if an option is invalid
   */
  static <C, R> TypedCommandStream<C, R> over(
      TypedCommands<C, R> commands, CommandStreamOptions options) {
    return RaftNodes.stream(commands, options);
  }

  /** See {@link CommandStream#write}. */
  @Override
  Future<Void> write(C command);

  /** See {@link CommandStream#end()}. */
  @Override
  Future<Void> end();

  /** See {@link CommandStream#close()}. */
  void close();

  /** See {@link CommandStream#writeQueueFull()}. */
  @Override
  boolean writeQueueFull();

  @Override
  TypedCommandStream<C, R> setWriteQueueMaxSize(int bytesMax);

  @Override
  TypedCommandStream<C, R> drainHandler(@Nullable Handler<Void> handler);

  @Override
  TypedCommandStream<C, R> exceptionHandler(@Nullable Handler<Throwable> handler);

  @Override
  TypedCommandStream<C, R> handler(@Nullable Handler<R> handler);

  @Override
  TypedCommandStream<C, R> pause();

  @Override
  TypedCommandStream<C, R> resume();

  @Override
  TypedCommandStream<C, R> fetch(long amount);

  @Override
  TypedCommandStream<C, R> endHandler(@Nullable Handler<Void> handler);
}
