package io.vertxraft.impl.purge;

import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The latest purges of one node, which outlast the polls of {@link PurgeRounds}. Not thread-safe.
 */
public final class PurgeJobs {
  /** A purge that is forgotten while it is polled merely runs again. */
  private static final int KEPT_MAX = 16;

  private final Map<Long, Future<?>> jobs = new LinkedHashMap<>();

  /** Begins a purge unless it is known, and returns whether it has ended, or its failure. */
  public Future<Boolean> poll(long id, Supplier<Future<?>> begin) {
    if (jobs.size() == KEPT_MAX && !jobs.containsKey(id)) {
      jobs.remove(jobs.keySet().iterator().next());
    }
    Future<?> job = jobs.computeIfAbsent(id, unknown -> begin.get());
    return job.isComplete() ? job.map(true) : Future.succeededFuture(false);
  }
}
