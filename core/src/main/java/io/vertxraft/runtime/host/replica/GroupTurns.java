package io.vertxraft.runtime.host.replica;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Runs the changes of each local replica one after the other, because each spans several
 * asynchronous steps. Confined to the host's context.
 */
final class GroupTurns {
  private static final int WAITING_MAX = 64;

  private final RaftScheduler scheduler;

  /** The changes that wait, for each group that has one in progress. */
  private final Map<String, ArrayDeque<Runnable>> waiting = new HashMap<>();

  GroupTurns(RaftScheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Runs a change, whose future must complete on the host's context, after the earlier ones. */
  <T> Future<T> run(String groupId, Supplier<Future<T>> change) {
    Promise<T> result = Promise.promise();
    Runnable turn =
        () ->
            GuardedCalls.guarded(change)
                .onComplete(
                    done -> {
                      scheduler.execute(() -> next(groupId));
                      result.handle(done);
                    });
    ArrayDeque<Runnable> queue = waiting.get(groupId);
    if (queue == null) {
      waiting.put(groupId, new ArrayDeque<>(1));
      turn.run();
    } else if (queue.size() < WAITING_MAX) {
      queue.add(turn);
    } else {
      result.fail(
          LifecycleErrors.busy(
              format("%d operations wait for the replica of '%s'", WAITING_MAX, groupId)));
    }
    return result.future();
  }

  private void next(String groupId) {
    Runnable turn = waiting.get(groupId).poll();
    if (turn == null) {
      waiting.remove(groupId);
    } else {
      turn.run();
    }
  }
}
