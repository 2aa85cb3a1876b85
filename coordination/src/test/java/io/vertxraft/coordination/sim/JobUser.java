package io.vertxraft.coordination.sim;

import io.vertx.core.Future;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.client.Schedule;
import java.util.List;

/** A job that is due at a fixed period, by each client's own wall clock. */
record JobUser(String name, long periodMs, boolean atMostOnce) implements Schedule {
  static final List<JobUser> ALL =
      List.of(new JobUser("report", 6_000, false), new JobUser("mail", 1_500, true));

  static void startAll(SimClient self) {
    for (JobUser job : ALL) {
      self.client.job(job.name, job, job.atMostOnce, (dueMs, grant) -> job.run(self, dueMs, grant));
    }
  }

  private Future<Void> run(SimClient self, long dueMs, Grant grant) {
    self.oracles.locks.delivered(self, JobOracle.resource(name), grant);
    self.oracles.jobs.started(self, name, dueMs, atMostOnce);
    return self.delay(self.random.below(periodMs));
  }

  @Override
  public long lastMs(long atMs) {
    return atMs - atMs % periodMs;
  }

  @Override
  public long nextMs(long afterMs) {
    return lastMs(afterMs) + periodMs;
  }
}
