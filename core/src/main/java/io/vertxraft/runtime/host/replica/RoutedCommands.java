package io.vertxraft.runtime.host.replica;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.CommandStream;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.Consistency;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.client.BoundedCommands;
import io.vertxraft.impl.client.GroupClient;
import io.vertxraft.runtime.node.NodeRuntime;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The commands of a group on any host. A call goes straight to the local replica. Without one, or
 * after a rejection that another replica or a retry may avoid, it continues in a session.
 * Thread-safe.
 */
final class RoutedCommands implements BoundedCommands {
  private final Supplier<NodeRuntime> local;
  private final Supplier<NodeRuntime> current;
  private final GroupClient detour;
  private final Runnable failed;

  /**
   * Creates the commands.
   *
   * @param local returns the local replica if it serves, otherwise null
   * @param current likewise, for reads that are not local
   */
  RoutedCommands(
      Supplier<NodeRuntime> local,
      Supplier<NodeRuntime> current,
      GroupClient detour,
      Runnable failed) {
    this.failed = failed;
    this.local = local;
    this.current = current;
    this.detour = detour;
  }

  private <T> Future<T> route(
      NodeRuntime node, boolean isRead, Function<RaftCommands, Future<T>> call) {
    if (node == null) {
      return call.apply(detour);
    }
    return call.apply(node)
        .recover(
            cause -> {
              if (mayContinue(cause, isRead)) {
                return call.apply(detour);
              }
              if (cause instanceof RaftException) {
                failed.run();
              }
              return Future.failedFuture(cause);
            });
  }

  private static boolean mayContinue(Throwable cause, boolean isRead) {
    if (cause instanceof Rejected rejected) {
      return switch (rejected.reason()) {
        case NOT_LEADER, SHUTTING_DOWN, RECOVERING, DIVERGED -> true;
        default -> false;
      };
    }
    return isRead && cause instanceof RaftException.Fatal;
  }

  @Override
  public Future<Buffer> apply(Buffer command) {
    return route(local.get(), false, target -> target.apply(command));
  }

  @Override
  public Future<Buffer> apply(Buffer command, ApplyOptions options) {
    return route(local.get(), false, target -> target.apply(command, options));
  }

  @Override
  public Future<List<Buffer>> applyAll(List<Buffer> commands) {
    return route(local.get(), false, target -> target.applyAll(commands));
  }

  @Override
  public Future<List<Buffer>> applyAll(List<Buffer> commands, ApplyOptions options) {
    return route(local.get(), false, target -> target.applyAll(commands, options));
  }

  @Override
  public Future<Buffer> read(Consistency consistency, Buffer query) {
    NodeRuntime node = Consistency.LOCAL.equals(consistency) ? local.get() : current.get();
    return route(node, true, target -> target.read(consistency, query));
  }

  @Override
  public Future<Void> whenReady() {
    return detour.whenReady();
  }

  @Override
  public CommandStream commandStream(CommandStreamOptions options) {
    return detour.commandStream(options);
  }

  /** Always uses a session, which keeps the order when the route changes. */
  @Override
  public InOrder inOrder(ApplyOptions options) {
    return detour.inOrder(options);
  }

  @Override
  public void whenRoom(Runnable call) {
    detour.whenRoom(call);
  }

  @Override
  public Executor callerContext() {
    return detour.callerContext();
  }
}
