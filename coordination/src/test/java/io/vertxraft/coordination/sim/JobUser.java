package io.vertxraft.coordination.sim;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.client.JobRunner;
import io.vertxraft.coordination.impl.client.JobSettings;
import io.vertxraft.coordination.impl.client.Schedule;
import io.vertxraft.coordination.impl.codec.Op;
import java.util.List;

/** A job that is due at a fixed period, by each client's own wall clock. */
record JobUser(String name, long periodMs, boolean atMostOnce) implements Schedule {
  static final List<JobUser> ALL =
      List.of(new JobUser("report", 6_000, false), new JobUser("mail", 1_500, true));

  static final int RETRIES = 1;

  static void startAll(SimClient self) {
    for (JobUser job : ALL) {
      Offer offer = new Offer(self, job);
      offer.schedule();
      self.repeat(12_000, offer::redeploy);
      self.repeat(
          40_000,
          () ->
              self.client.submit(
                  new Op.RequestRun(Run.CLUSTER, job.name, self.scheduler.wallMillis())));
      self.repeat(40_000, () -> self.client.submit(new Op.EndRun(Run.CLUSTER, job.name, 0)));
    }
  }

  /** A verticle with the job, whose runs succeed, fail, hang, or break when it stops. */
  private static final class Offer {
    private final SimClient self;
    private final JobUser job;
    private JobRunner runner;
    private boolean undeploying;

    Offer(SimClient self, JobUser job) {
      this.self = self;
      this.job = job;
    }

    void schedule() {
      if (self.isLive()) {
        undeploying = false;
        long limitMs = job.periodMs * 3 / 4;
        runner =
            self.client.job(
                new JobSettings(
                    job.name, job, "periodic", job.atMostOnce, limitMs, RETRIES, 50, limitMs),
                this::run);
      }
    }

    Future<?> redeploy() {
      undeploying = true;
      return runner.close().onSuccess(closed -> schedule());
    }

    private Future<Void> run(long dueMs, Grant grant) {
      JobOracle oracle = self.oracles.jobs;
      self.oracles.locks.delivered(self, JobOracle.resource(job.name), grant);
      oracle.started(self, grant.token(), dueMs, job.atMostOnce);
      if (self.run.loaded && self.random.chance(0.05)) {
        return Promise.<Void>promise().future();
      }
      return self.delay(self.random.below(job.periodMs / 2))
          .compose(
              over -> {
                boolean stopping = undeploying || self.closing;
                boolean fails = self.random.chance(stopping ? 0.7 : 0.2);
                oracle.returned(grant.token(), !fails, stopping);
                return fails ? Future.failedFuture("injected failure") : Future.succeededFuture();
              });
    }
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
