package io.vertxraft.app;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Objects;
import java.util.UUID;

/**
 * One attempt of a task, as its {@link TaskWorker} receives it.
 *
 * @param id the same in each attempt, also after a failover or a restore, and unique among all
 *     groups. Pass it to the receiver as an idempotency key
 * @param value what the handler has {@linkplain WriteContext#enqueue enqueued}
 * @param attempt 1 plus the number of failed attempts; an operator's retry starts again at 1
 * @param groupId the group that has the task
 * @param cancelled succeeds, on the worker's event loop, when the attempt has {@linkplain
 *     WorkerOptions#getTimeoutMs timed out} and the worker should abort its call. It does not count
 *     for equality
 * @param <T> the type of the value
 */
public record Task<T>(UUID id, T value, int attempt, String groupId, Future<Void> cancelled) {
  /** Creates an attempt that is never cancelled, for a test of a worker. */
  public Task(UUID id, T value, int attempt, String groupId) {
    this(id, value, attempt, groupId, Promise.<Void>promise().future());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Task<?> task
        && Objects.equals(id, task.id)
        && Objects.equals(value, task.value)
        && attempt == task.attempt
        && Objects.equals(groupId, task.groupId);
  }

  @Override
  public int hashCode() {
    return Objects.hash(id, value, attempt, groupId);
  }
}
