package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.toMap;

import io.vertx.core.Future;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.coordination.impl.format.Capability;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.RaftScheduler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads the group's records of this node's jobs periodically, updates their {@link JobStats}, and
 * reports wrong clocks. The group has no wall clock, so it cannot refuse a claim for a future time;
 * every node that finds one warns instead.
 */
public final class JobMonitor {
  private static final System.Logger LOG = Logs.of(Coordination.class);
  private static final long PERIOD_MS = 10_000;

  /** Lets the jobs of a starting application share one read. */
  private static final long FIRST_DELAY_MS = 500;

  /** A job's warning is repeated after ten minutes. */
  private static final long POLLS_PER_WARNING = 60;

  private final CoordinationClient client;
  private final List<Consumer<List<JobStats>>> observers = new ArrayList<>();

  /** The number of the poll that has last warned about a job. */
  private final Map<String, Long> warned = new HashMap<>();

  private RaftScheduler.Timer timer;
  private boolean isWoken;
  private boolean isReading;
  private long polls;

  JobMonitor(CoordinationClient client) {
    this.client = client;
  }

  /** Passes the node's jobs to an observer at each poll, on the client's context. */
  public void addObserver(Consumer<List<JobStats>> observer) {
    observers.add(observer);
    wake();
  }

  public void removeObserver(Consumer<List<JobStats>> observer) {
    observers.remove(observer);
  }

  /** Polls soon, and then for as long as the node has jobs. */
  void wake() {
    if (!isWoken) {
      isWoken = true;
      if (timer != null) {
        timer.cancel();
      }
      timer = client.after(FIRST_DELAY_MS, this::poll);
    }
  }

  private void poll() {
    List<JobStats> jobs = client.jobStats();
    isWoken = false;
    polls++;
    timer = jobs.isEmpty() ? null : client.after(PERIOD_MS, this::poll);
    if (!jobs.isEmpty() && !isReading) {
      isReading = true;
      // After a failure the figures stay as they are, and the next poll tries again.
      read(new Query.Jobs(client.settings().cluster(), null))
          .compose(claims -> update(jobs, claims))
          .onComplete(done -> isReading = false);
    }
    observers.forEach(observer -> observer.accept(jobs));
  }

  private <T> Future<List<T>> read(Query<T> query) {
    return client.readAll(Consistency.LINEARIZABLE, query).map(page -> page.items());
  }

  private Future<Void> update(List<JobStats> jobs, List<Views.Job> claims) {
    long nowMs = client.wallMillis();
    Map<String, Long> claimedMs =
        claims.stream()
            .collect(toMap(Views.Job::name, job -> Math.max(job.doneMs(), job.claimedMs())));
    warned.values().removeIf(poll -> polls - poll >= POLLS_PER_WARNING);
    for (JobStats job : jobs) {
      job.sawClaims(claimedMs.getOrDefault(job.name(), 0L), nowMs);
      if (job.aheadMs() > JobStats.SKEW_MS_MAX && warned.putIfAbsent(job.name(), polls) == null) {
        warn(job, nowMs);
      }
    }
    if (observers.isEmpty() || !Capability.JOB_RUNS.isIn(client.formatVersion())) {
      return Future.succeededFuture();
    }
    return read(new Query.Runs(client.settings().cluster(), null))
        .map(
            all -> {
              Map<String, List<Views.Run>> runs =
                  all.stream().collect(toMap(Views.Runs::job, Views.Runs::runs));
              jobs.forEach(
                  job ->
                      job.sawRuns(runs.getOrDefault(job.name(), List.of()), client.wallMillis()));
              return null;
            });
  }

  private void warn(JobStats job, long nowMs) {
    LOG.log(
        System.Logger.Level.WARNING,
        format(
            "job '%s' is claimed up to %s, which is %d s ahead of the clock of node '%s', and runs"
                + " for no earlier time: find the wrong clock with 'raftctl coordination runs' and"
                + " correct it; if it was ahead, run 'raftctl coordination forget-job'",
            job.name(),
            Instant.ofEpochMilli(nowMs + job.aheadMs()),
            job.aheadMs() / 1_000,
            client.settings().nodeName()));
  }
}
