package io.vertxraft.examples.benchmark.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Divides the latency of commands into stages, along the path through the faster follower. */
public final class Stages {
  private static final List<String> NAMES =
      List.of(
          "leader: from the call to the transport",
          "from the leader to the follower",
          "follower: from the transport to the storage",
          "follower: queue, write and fsync",
          "follower: from the storage to the transport",
          "from the follower to the leader",
          "leader: rest of the quorum",
          "leader: from the quorum to the state machine",
          "leader: from the state machine to the caller");

  private Stages() {}

  /**
   * Returns the mean duration of each stage and their sum, in microseconds. Only the half of the
   * commands with the most typical latency counts, so that the sum is close to the median.
   *
   * @param members the timelines of three members
   * @param sinceNanos commands that were called earlier are ignored
   * @return the stages in order; empty if no command has a complete record
   */
  public static Map<String, Double> of(List<Timeline> members, long sinceNanos) {
    List<Timeline> followers = new ArrayList<>(members);
    followers.sort(Comparator.comparingLong(member -> member.last(Point.COMPLETED)));
    Timeline leader = followers.remove(followers.size() - 1);
    long last = leader.last(Point.COMPLETED);
    List<long[]> paths =
        LongStream.rangeClosed(Math.max(1, last - Timeline.SAMPLES + 1), last)
            .mapToObj(sample -> path(leader, followers, sample))
            .filter(path -> path[0] - sinceNanos >= 0 && isComplete(path))
            .sorted(Comparator.comparingLong(path -> path[NAMES.size()] - path[0]))
            .toList();
    List<long[]> typical = paths.subList(paths.size() / 4, paths.size() - paths.size() / 4);
    Map<String, Double> stages = new LinkedHashMap<>();
    if (!typical.isEmpty()) {
      for (int stage = 0; stage < NAMES.size(); stage++) {
        stages.put(NAMES.get(stage), meanMicros(typical, stage, stage + 1));
      }
      stages.put("total", meanMicros(typical, 0, NAMES.size()));
    }
    return stages;
  }

  private static long[] path(Timeline leader, List<Timeline> followers, long sample) {
    Timeline faster =
        followers.stream()
            .min(Comparator.comparingLong(follower -> follower.nanos(Point.REPLIED, sample)))
            .orElseThrow();
    long acknowledged = leader.nanos(Point.ACKNOWLEDGED, sample);
    long second =
        Math.min(
            leader.nanos(Point.PERSISTED, sample),
            leader.nanos(Point.ACKNOWLEDGED_BY_BOTH, sample));
    return new long[] {
      leader.nanos(Point.CALLED, sample),
      leader.nanos(Point.SENT, sample),
      faster.nanos(Point.RECEIVED, sample),
      faster.nanos(Point.SUBMITTED, sample),
      faster.nanos(Point.DURABLE, sample),
      faster.nanos(Point.REPLIED, sample),
      acknowledged,
      Math.max(acknowledged, second),
      leader.nanos(Point.APPLYING, sample),
      leader.nanos(Point.COMPLETED, sample)
    };
  }

  /** A time is missing or out of order if leadership has moved or a command has failed. */
  private static boolean isComplete(long[] path) {
    return path[NAMES.size()] != Long.MAX_VALUE
        && IntStream.range(1, path.length).allMatch(point -> path[point - 1] <= path[point]);
  }

  private static double meanMicros(List<long[]> paths, int from, int to) {
    return paths.stream().mapToLong(path -> path[to] - path[from]).average().orElseThrow() / 1e3;
  }
}
