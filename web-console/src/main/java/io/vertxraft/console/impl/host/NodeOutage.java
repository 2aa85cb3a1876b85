package io.vertxraft.console.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupInfo;
import io.vertxraft.impl.quorum.GroupOverview.Cohort;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.impl.quorum.QuorumVerdict.State;
import io.vertxraft.impl.quorum.QuorumVerdict.Writes;
import io.vertxraft.impl.text.Words;
import java.util.List;

/** One period in which a node was down, with its effect on the groups. Not thread-safe. */
final class NodeOutage {
  /** Samples that are further apart say nothing about the time between them. */
  private static final long SAMPLE_GAP_MS_MAX = 15_000;

  private final String nodeId;
  private final int replicas;
  private final int leaders;
  private final long fromMs;

  /** When the node was last seen down, or when it was back. */
  private long untilMs;

  /** Whether the node was down already when the reporting one started. */
  private boolean wasUnheard;

  private End end;
  private int leaderlessMax;
  private int unavailableMax;
  private int groups;
  private long unavailableMs;

  /** The time of the last sample if it had unavailable groups, and otherwise 0. */
  private long unavailableAtMs;

  /** The most groups that may still lack a successor for the node. It never grows. */
  private int failingOver;

  /** When that was last checked. */
  private long checkedAtMs;

  /** How an outage has ended. The names are stored. */
  enum End {
    RETURNED,
    LEFT,
    /** While the reporting node was not running. */
    UNSEEN
  }

  NodeOutage(String nodeId, int replicas, int leaders, long fromMs) {
    this.nodeId = nodeId;
    this.replicas = replicas;
    this.leaders = leaders;
    this.fromMs = fromMs;
    this.untilMs = fromMs;
    this.failingOver = leaders;
    this.checkedAtMs = fromMs;
  }

  /** Returns the outage of a node that has not answered since this one started. */
  static NodeOutage sinceStart(String nodeId, long startMs) {
    NodeOutage outage = new NodeOutage(nodeId, 0, 0, startMs);
    outage.wasUnheard = true;
    return outage;
  }

  /** Reads the form of {@link #stored}. */
  static NodeOutage of(JsonObject json) {
    NodeOutage outage =
        new NodeOutage(
            json.getString("culprit"),
            json.getInteger("replicas"),
            json.getInteger("leaders"),
            json.getLong("fromMs"));
    outage.wasUnheard = json.getBoolean("unheard", false);
    outage.untilMs = json.getLong("untilMs");
    outage.end = json.getString("end") == null ? null : End.valueOf(json.getString("end"));
    outage.leaderlessMax = json.getInteger("leaderlessMax");
    outage.unavailableMax = json.getInteger("unavailableMax");
    outage.groups = json.getInteger("groups");
    outage.unavailableMs = json.getLong("unavailableMs");
    return outage;
  }

  String nodeId() {
    return nodeId;
  }

  boolean isOngoing() {
    return end == null;
  }

  /** Notes that the node is still down. */
  void lasts(long nowMs) {
    untilMs = nowMs;
  }

  /**
   * Notes the groups that are unavailable because of the node, and returns whether their number is
   * a peak. These lack a quorum without it, or a successor for it. Later elections, as in the drain
   * of another node, have other causes.
   *
   * @param lost the groups without any replica that the node may hold
   * @param leaderless the local replicas without a leader
   */
  boolean see(List<Cohort> cohorts, int lost, int leaderless, int total, long nowMs) {
    int withoutQuorum = lost;
    int electing = 0;
    int undecided = 0;
    for (Cohort cohort : cohorts) {
      GroupInfo group = cohort.sample();
      QuorumSummary summary = QuorumSummary.of(group);
      if (!summary.voters().voters().contains(nodeId)) {
        continue;
      }
      if (summary.state() == State.QUORUM_LOST) {
        withoutQuorum += cohort.size();
      } else if (summary.writes() == Writes.UNAVAILABLE) {
        electing += cohort.size();
      } else if (summary.writes() == Writes.UNKNOWN || nodeId.equals(group.leaderId())) {
        undecided += cohort.size();
      }
    }
    boolean isWatched = nowMs - checkedAtMs <= SAMPLE_GAP_MS_MAX;
    failingOver = isWatched ? Math.min(failingOver, electing + undecided) : 0;
    checkedAtMs = nowMs;
    leaderlessMax = Math.max(leaderlessMax, Math.min(leaderless, withoutQuorum + failingOver));
    return affects(withoutQuorum + Math.min(electing, failingOver), total, nowMs);
  }

  private boolean affects(int unavailable, int total, long nowMs) {
    long sinceMs = nowMs - unavailableAtMs;
    unavailableMs += sinceMs > 0 && sinceMs <= SAMPLE_GAP_MS_MAX ? sinceMs : 0;
    unavailableAtMs = unavailable > 0 ? nowMs : 0;
    boolean isPeak = unavailable > unavailableMax;
    if (isPeak || groups == 0) {
      unavailableMax = unavailable;
      groups = total;
    }
    return isPeak;
  }

  void end(End how, long nowMs) {
    end = how;
    if (how != End.UNSEEN) {
      affects(0, groups, nowMs);
      untilMs = nowMs;
    }
  }

  private JsonObject figures() {
    return new JsonObject()
        .put("culprit", nodeId)
        .put("fromMs", fromMs)
        .put("replicas", replicas)
        .put("leaders", leaders)
        .put("leaderlessMax", leaderlessMax)
        .put("unavailableMax", unavailableMax)
        .put("unavailableMs", unavailableMs)
        .put("groups", groups);
  }

  JsonObject stored() {
    return figures()
        .put("untilMs", untilMs)
        .put("unheard", wasUnheard)
        .put("end", end == null ? null : end.name());
  }

  /** Returns the form of the {@code outages} endpoint. */
  JsonObject toJson(long nowMs) {
    long durationMs = (isOngoing() ? nowMs : untilMs) - fromMs;
    return figures()
        .put("id", "node-" + nodeId + "-" + fromMs)
        .put("toMs", isOngoing() ? null : untilMs)
        .put("durationMs", durationMs)
        .put("headline", headline(durationMs));
  }

  private String headline(long durationMs) {
    return format(
        "%s %s down for %s%s%s.%s%s",
        nodeId,
        isOngoing() ? "has been" : "was",
        end == End.UNSEEN || wasUnheard ? "at least " : "",
        Words.duration(durationMs),
        end == End.LEFT ? " and then left the cluster" : "",
        wasUnheard
            ? ""
            : format(
                " It had %s and led %s.",
                Words.count(replicas, "replica", "replicas"),
                Words.count(leaders, "group", "groups")),
        effect());
  }

  private String effect() {
    if (unavailableMax == 0) {
      return groups == 0 ? "" : " No group was seen unavailable because of it.";
    }
    return format(
        " Up to %,d of %s %s unavailable%s.",
        unavailableMax,
        Words.count(groups, "group", "groups"),
        unavailableMax == 1 ? "was" : "were",
        unavailableMs == 0 ? "" : ", for " + Words.duration(unavailableMs));
  }
}
