package io.vertxraft.console.impl.cluster;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.FollowerReport;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.console.impl.cluster.GroupDirectory.Known;
import io.vertxraft.console.impl.explain.FollowerTracker;
import io.vertxraft.console.impl.explain.GroupSummary;
import io.vertxraft.impl.quorum.Observation;
import io.vertxraft.impl.quorum.StatusPoll;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Judges every group of this process from all its members' reports, as the group's own console
 * does. It polls on demand, and at most 100 groups a second on average. Confined to the console's
 * context.
 */
public final class GroupSurvey {
  private static final long FRESH_MS_MIN = 1_000;
  private static final long FRESH_MS_PER_GROUP = 10;

  /** Enough to cover a follower's progress window at one sample per second. */
  private static final int SAMPLES = 5;

  private final GroupDirectory directory;
  private final RaftConsoleOptions options;
  private Map<String, FollowerTracker> trackers = new HashMap<>();
  private Future<Result> latest;

  /** All groups at one moment. */
  public record Result(long timeMs, long takenNanos, List<GroupSummary> groups) {
    public long ageMs() {
      return (System.nanoTime() - takenNanos) / 1_000_000;
    }

    private boolean isFresh() {
      return ageMs() < Math.max(FRESH_MS_MIN, FRESH_MS_PER_GROUP * groups.size());
    }
  }

  public GroupSurvey(GroupDirectory directory, RaftConsoleOptions options) {
    this.directory = directory;
    this.options = options;
  }

  /** Returns a recent result; fails if the groups cannot be listed. */
  public Future<Result> take() {
    if (latest == null || latest.failed() || (latest.succeeded() && !latest.result().isFresh())) {
      latest = directory.list().compose(listing -> poll(listing.groups()));
    }
    return latest;
  }

  private Future<Result> poll(Map<String, Known> groups) {
    Map<String, FollowerTracker> before = trackers;
    trackers = new HashMap<>();
    List<Future<GroupSummary>> rows = new ArrayList<>();
    groups.forEach(
        (id, known) -> {
          FollowerTracker tracker =
              before.containsKey(id)
                  ? before.get(id)
                  : new FollowerTracker(
                      options.getSilentAfterMs(), options.getLagEntriesMax(), SAMPLES);
          trackers.put(id, tracker);
          rows.add(
              StatusPoll.of(known.node(), known.status(), options.getSilentAfterMs() / 2)
                  .map(observations -> GroupSummary.of(view(observations, tracker))));
        });
    Future<?> all = rows.isEmpty() ? Future.succeededFuture() : Future.all(rows);
    return all.map(
        done ->
            new Result(
                System.currentTimeMillis(),
                System.nanoTime(),
                rows.stream().map(Future::result).toList()));
  }

  private ClusterView view(List<Observation> observations, FollowerTracker tracker) {
    RaftStatus own = observations.get(0).status();
    List<MemberReport> reports = observations.stream().map(seen -> report(seen, own)).toList();
    List<FollowerReport> followers =
        view(own, reports, List.of())
            .claimant()
            .map(
                leader -> {
                  tracker.add(leader.status(), System.nanoTime() / 1_000_000);
                  return tracker.judge(leader.status(), 0, FollowerTracker.failed(reports));
                })
            .orElse(List.of());
    return view(own, reports, followers);
  }

  private ClusterView view(
      RaftStatus own, List<MemberReport> reports, List<FollowerReport> followers) {
    return new ClusterView(
        own.getNodeId(),
        System.currentTimeMillis(),
        options.getSilentAfterMs(),
        0,
        reports,
        followers);
  }

  private static MemberReport report(Observation seen, RaftStatus own) {
    Member member =
        own.getMembers().stream()
            .filter(listed -> listed.getNodeId().equals(seen.nodeId()))
            .findFirst()
            .orElse(null);
    return new MemberReport(
        seen.nodeId(),
        member == null ? "" : member.getHost(),
        member == null ? 0 : member.getPort(),
        seen.status(),
        seen.ageMs(),
        seen.failingMs() < 0 ? null : "no response");
  }
}
