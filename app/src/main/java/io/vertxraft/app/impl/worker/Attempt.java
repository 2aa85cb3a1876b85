package io.vertxraft.app.impl.worker;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.AttemptEnd;
import io.vertxraft.app.impl.service.StoredTask;
import io.vertxraft.impl.context.WorkSpan;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** One call of a worker, with its timeout. Confined to the runner's loop. */
final class Attempt {
  final Pool pool;

  /** The key of its task in the queue, which no other attempt of that task has. */
  final ByteBuffer place;

  private final GroupAttempts group;
  private final TaskRunner.Loop loop;
  private final Promise<Void> cancelled = Promise.promise();
  private WorkSpan span = WorkSpan.NONE;
  private StoredTask task;
  private Runnable stopTimeout;

  Attempt(Pool pool, GroupAttempts group, TaskRunner.Loop loop, byte[] place) {
    this.pool = pool;
    this.group = group;
    this.loop = loop;
    this.place = ByteBuffer.wrap(place);
  }

  void start(StoredTask claimed) {
    task = claimed;
    stopTimeout = loop.schedule(pool.handler.options().getTimeoutMs(), this::timedOut);
    if (WorkSpan.isTraced()) {
      span =
          WorkSpan.start(
              task.tag(),
              List.of(
                  Map.entry("raft.kind", "task"),
                  Map.entry("raft.task_id", task.id().toString()),
                  Map.entry("raft.attempts", Integer.toString(task.attempt()))));
    }
    Future<? extends Write<?>> result =
        span.around(() -> pool.handler.run(task, group.id(), cancelled.future()));
    result.onComplete(done -> loop.execute(() -> returned(done)));
  }

  private void returned(AsyncResult<? extends Write<?>> result) {
    if (!cancelled.future().isComplete()) {
      stopTimeout.run();
      end(
          result.succeeded()
              ? pool.handler.success(task, result.result())
              : pool.handler.failure(task, result.cause().toString(), loop::random),
          result.cause());
    } else if (result.succeeded()) {
      group.report(pool.handler.success(task, result.result()), this);
    }
  }

  private void timedOut() {
    long timeoutMs = pool.handler.options().getTimeoutMs();
    Throwable cause = new TimeoutException(format("no result within %d ms (timeoutMs)", timeoutMs));
    cancelled.complete();
    end(pool.handler.failure(task, cause.toString(), loop::random), cause);
  }

  private void end(AttemptEnd outcome, Throwable cause) {
    if (outcome.error() != null) {
      pool.log(outcome, cause);
    }
    span.end(cause);
    group.ended(outcome, this);
  }
}
