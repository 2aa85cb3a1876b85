package io.vertxraft.coordination.monitoring;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.stream.Collectors.groupingBy;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.impl.api.CoordinationImpl;
import io.vertxraft.coordination.impl.client.JobStats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The meters of the jobs of the nodes that share a registry and a set of tags. Thread-safe. */
final class JobMeters {
  private static final String PREFIX = "raft.coordination.job.";

  private final MeterRegistry registry;
  private final Tags tags;

  /** The jobs of each call of {@link #add}. */
  private final Map<Object, List<JobStats>> shares = new HashMap<>();

  private final Map<Tags, Job> jobs = new HashMap<>();

  JobMeters(MeterRegistry registry, Tags tags) {
    this.registry = registry;
    this.tags = tags;
  }

  /** Follows the jobs of a node, and returns the action that ends that. */
  synchronized Runnable add(Coordination node) {
    if (!(node instanceof CoordinationImpl own)) {
      return () -> {};
    }
    Object share = new Object();
    shares.put(share, List.of());
    Runnable unobserve = own.observeJobs(stats -> update(share, stats));
    return () -> {
      remove(share);
      unobserve.run();
    };
  }

  private synchronized void update(Object share, List<JobStats> stats) {
    List<JobStats> before = shares.replace(share, stats);
    if (before != null && !before.equals(stats)) {
      register();
    }
  }

  private synchronized void remove(Object share) {
    shares.remove(share);
    register();
  }

  private void register() {
    Map<Tags, List<JobStats>> current =
        shares.values().stream()
            .flatMap(List::stream)
            .distinct()
            .collect(
                groupingBy(job -> tags.and("cluster.name", job.cluster(), "job.name", job.name())));
    for (Tags each : List.copyOf(jobs.keySet())) {
      if (!current.containsKey(each)) {
        jobs.remove(each).meters.forEach(registry::remove);
      }
    }
    current.forEach((each, stats) -> jobs.computeIfAbsent(each, Job::new).stats = stats);
  }

  /** One job, which several verticles may have scheduled. */
  private final class Job {
    private final List<Meter> meters = new ArrayList<>();
    private final Tags ofJob;
    private volatile List<JobStats> stats = List.of();

    Job(Tags ofJob) {
      this.ofJob = ofJob;
      gauge("last.success.timestamp", "The due time of the last success", JobStats::successMs);
      gauge("duration", "The duration of the last successful run", JobStats::durationMs);
      gauge("due.timestamp", "The first due time since the last success", JobStats::dueMs);
      gauge("clock.skew", "How far the job is claimed beyond this clock", JobStats::aheadMs);
      meters.add(
          FunctionCounter.builder(
                  PREFIX + "failures", this, job -> (double) job.sum(JobStats::failures))
              .description("The runs on this node that have failed or timed out")
              .tags(ofJob)
              .register(registry));
      meters.add(
          FunctionTimer.builder(
                  PREFIX + "lateness",
                  this,
                  job -> job.sum(JobStats::starts),
                  job -> (double) job.sum(JobStats::latenessMs),
                  MILLISECONDS)
              .description("How long after their due times the runs on this node have started")
              .tags(ofJob)
              .register(registry));
    }

    private void gauge(String name, String description, ToLongFunction<JobStats> millis) {
      meters.add(
          Gauge.builder(PREFIX + name, this, job -> job.seconds(millis))
              .description(description)
              .baseUnit("seconds")
              .tags(ofJob)
              .register(registry));
    }

    private double seconds(ToLongFunction<JobStats> millis) {
      long max = stats.stream().mapToLong(millis).max().orElse(JobStats.UNKNOWN);
      return max == JobStats.UNKNOWN ? Double.NaN : max / 1_000.0;
    }

    private long sum(ToLongFunction<JobStats> count) {
      return stats.stream().mapToLong(count).sum();
    }
  }
}
