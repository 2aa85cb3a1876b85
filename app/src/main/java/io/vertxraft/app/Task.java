package io.vertxraft.app;

import java.util.UUID;

/**
 * One attempt of a task, as its {@link TaskWorker} receives it.
 *
 * @param id the same in each attempt, also after a failover or a restore, and unique among all
 *     groups. Pass it to the receiver as an idempotency key
 * @param value what the handler has {@linkplain WriteContext#enqueue enqueued}
 * @param attempt 1 plus the number of recorded failures. An attempt that a failover interrupts is
 *     repeated with the same number, and an operator's retry starts again at 1
 * @param groupId the group that has the task
 * @param <T> the type of the value
 */
public record Task<T>(UUID id, T value, int attempt, String groupId) {}
