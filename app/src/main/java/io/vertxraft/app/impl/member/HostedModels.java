package io.vertxraft.app.impl.member;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertxraft.StateMachine;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Creates the state machines of a host's groups, which share a few worker threads. */
public final class HostedModels implements Function<String, StateMachine> {
  /** As many as a host saves and installs snapshots at once by default. */
  private static final int THREADS = 4;

  private final Model<?> model;
  private final WorkerExecutor executor;

  /** Creates the factory. Its threads start on demand. */
  public HostedModels(Vertx vertx, Model<?> model) {
    this.model = model;
    this.executor =
        vertx.createSharedWorkerExecutor(
            "vertx-raft-snapshots", THREADS, AppMember.TASK_MINUTES_MAX, TimeUnit.MINUTES);
  }

  @Override
  public StateMachine apply(String groupId) {
    return new ModelStateMachine<>(model, new SerialWorker());
  }

  /**
   * Orders the tasks of one group. The executor's own ordering would span all groups that share a
   * context. Confined to the state machine's context.
   */
  private final class SerialWorker implements Worker {
    private Future<?> last = Future.succeededFuture();

    @Override
    public <T> Future<T> run(Callable<T> task) {
      Future<T> result =
          last.isComplete()
              ? executor.executeBlocking(task, false)
              : last.transform(previous -> executor.executeBlocking(task, false));
      // The result may be a whole state, which must not stay reachable.
      last = result.transform(done -> Future.succeededFuture());
      return result;
    }
  }
}
