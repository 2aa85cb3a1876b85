package io.vertxraft.console.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupInfo;
import io.vertxraft.HostStatus;
import io.vertxraft.impl.host.Absence;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.quorum.GroupOverview.Cohort;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.impl.quorum.QuorumVerdict.State;
import io.vertxraft.impl.quorum.QuorumVerdict.Writes;
import io.vertxraft.impl.text.Words;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** One period in which a node was down, with its effect on the groups. Not thread-safe. */
final class NodeOutage {
  /** Samples that are further apart say nothing about the time between them. */
  private static final long SAMPLE_GAP_MS_MAX = 15_000;

  /** A shorter overlap may stem from the interval of last-alive marks, or from clock skew. */
  private static final long OVERLAP_MS_MIN = 2_000;

  /** The {@link #failoverMs} of earlier releases, which counted elections as unavailable groups. */
  private static final long NOT_MEASURED = -1;

  private final String nodeId;
  private final int replicas;
  private final int leaders;
  private final long fromMs;

  /** When the node was last seen down, or when it was back. */
  private long untilMs;

  private Source source = Source.WATCHED;

  /** The other nodes that were absent during the reporting node's own outage. */
  private final Set<String> alsoAbsent = new TreeSet<>();

  /** For how long all nodes were absent then. */
  private long allAbsentMs;

  private End end;
  private int leaderlessMax;
  private int unavailableMax;
  private int groups;
  private long unavailableMs;

  /** The time of the last sample if it had unavailable groups, and otherwise 0. */
  private long unavailableAtMs;

  /** The time until a sample first showed a leader for all of the node's groups, or 0. */
  private long failoverMs;

  /** How the reporting node knows of an outage. The names are stored. */
  private enum Source {
    WATCHED,
    /** It saw the beginning, and was then absent itself. */
    INTERRUPTED,
    /** The other node was down already when it started or resumed. */
    UNHEARD,
    OWN_RESTART,
    OWN_PAUSE
  }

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
  }

  /** Returns the outage of a node that has not answered since this one started or resumed. */
  static NodeOutage sinceStart(String nodeId, long startMs) {
    NodeOutage outage = new NodeOutage(nodeId, 0, 0, startMs);
    outage.source = Source.UNHEARD;
    return outage;
  }

  /** Returns an outage of the reporting node. */
  static NodeOutage own(HostStatus status, Absence absence) {
    NodeOutage outage = new NodeOutage(status.nodeId(), status.replicaCount(), 0, absence.fromMs());
    outage.source = absence.isPause() ? Source.OWN_PAUSE : Source.OWN_RESTART;
    outage.end(End.RETURNED, absence.toMs());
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
    Source earlier = json.getBoolean("unheard", false) ? Source.UNHEARD : Source.WATCHED;
    outage.source = Source.valueOf(json.getString("source", earlier.name()));
    outage.failoverMs = json.getLong("failoverMs", NOT_MEASURED);
    outage.alsoAbsent.addAll(JsonLists.strings(json.getJsonArray("alsoAbsent")));
    outage.allAbsentMs = json.getLong("allAbsentMs", 0L);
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

  /** Notes that the reporting node has missed a part of the outage. */
  void interrupt() {
    source = source == Source.WATCHED ? Source.INTERRUPTED : source;
    unavailableAtMs = 0;
  }

  boolean isOwn() {
    return source == Source.OWN_RESTART || source == Source.OWN_PAUSE;
  }

  boolean wasTotal() {
    return allAbsentMs > 0;
  }

  long untilMs() {
    return untilMs;
  }

  /**
   * Notes the peers that were absent during an own outage, and returns whether that is news.
   *
   * @param absences the records of the peers that have answered, by id
   * @param peers the number of all peers
   */
  boolean seeAbsences(Map<String, List<Absence>> absences, int peers) {
    int known = alsoAbsent.size();
    int overlapping = 0;
    long allFromMs = fromMs;
    long allToMs = untilMs;
    for (Map.Entry<String, List<Absence>> peer : absences.entrySet()) {
      for (Absence other : peer.getValue()) {
        if (Math.min(untilMs, other.toMs()) - Math.max(fromMs, other.fromMs()) >= OVERLAP_MS_MIN) {
          alsoAbsent.add(peer.getKey());
          overlapping++;
          allFromMs = Math.max(allFromMs, other.fromMs());
          allToMs = Math.min(allToMs, other.toMs());
          break;
        }
      }
    }
    if (peers > 0 && overlapping == peers && allToMs - allFromMs >= OVERLAP_MS_MIN) {
      allAbsentMs = allToMs - allFromMs;
    }
    return alsoAbsent.size() > known || wasTotal();
  }

  /**
   * Notes the groups that lack a quorum without the node, and the end of its failover. Later
   * elections, as in the drain of another node, have other causes. Returns whether that is news.
   *
   * @param lost the groups without any replica that the node may hold
   * @param leaderless the local replicas without a leader
   */
  boolean see(List<Cohort> cohorts, int lost, int leaderless, int total, long nowMs) {
    int withoutQuorum = lost;
    int electing = 0;
    for (Cohort cohort : cohorts) {
      GroupInfo group = cohort.sample();
      QuorumSummary summary = QuorumSummary.of(group);
      if (!summary.voters().voters().contains(nodeId)) {
        continue;
      }
      if (summary.state() == State.QUORUM_LOST) {
        withoutQuorum += cohort.size();
      } else if (summary.writes() == Writes.UNAVAILABLE
          || summary.writes() == Writes.UNKNOWN
          || nodeId.equals(group.leaderId())) {
        electing += cohort.size();
      }
    }
    int failingOver = failoverMs == 0 ? Math.min(leaders, electing) : 0;
    boolean hasFailedOver = failoverMs == 0 && withoutQuorum + electing == 0;
    failoverMs = hasFailedOver ? nowMs - fromMs : failoverMs;
    leaderlessMax = Math.max(leaderlessMax, Math.min(leaderless, withoutQuorum + failingOver));
    return affects(withoutQuorum, total, nowMs) || hasFailedOver;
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
        .put("failoverMs", failoverMs)
        .put("groups", groups);
  }

  JsonObject stored() {
    return figures()
        .put("untilMs", untilMs)
        .put("unheard", source == Source.UNHEARD)
        .put("source", source.name())
        .put("alsoAbsent", new JsonArray(List.copyOf(alsoAbsent)))
        .put("allAbsentMs", allAbsentMs)
        .put("end", end == null ? null : end.name());
  }

  /** Returns the form of the {@code outages} endpoint. */
  JsonObject toJson(long nowMs) {
    long durationMs = (isOngoing() ? nowMs : untilMs) - fromMs;
    return figures()
        .put("id", "node-" + nodeId + "-" + fromMs)
        .put("toMs", isOngoing() ? null : untilMs)
        .put("durationMs", durationMs)
        .put("headline", isOwn() ? ownHeadline(durationMs) : headline(durationMs));
  }

  private String ownHeadline(long durationMs) {
    String effect = "It did not observe the effect on the groups.";
    if (wasTotal()) {
      effect =
          format(
              "For about %s, all nodes were down or paused. Every group was unavailable until a quorum had returned and it had a leader.",
              Words.duration(allAbsentMs));
    } else if (!alsoAbsent.isEmpty()) {
      effect += " Also down or paused in that time: " + Words.list(List.copyOf(alsoAbsent)) + ".";
    }
    String state = source == Source.OWN_PAUSE ? "paused" : "down";
    return format("%s was %s for about %s. %s", nodeId, state, Words.duration(durationMs), effect);
  }

  private String headline(long durationMs) {
    return format(
        "%s %s down for %s%s%s.%s%s%s",
        nodeId,
        isOngoing() ? "has been" : "was",
        end == End.UNSEEN || source == Source.UNHEARD ? "at least " : "",
        Words.duration(durationMs),
        end == End.LEFT ? " and then left the cluster" : "",
        source == Source.UNHEARD ? "" : holdings(),
        effect(),
        source == Source.WATCHED ? "" : " The reporting node observed only a part of this outage.");
  }

  private String holdings() {
    String failover =
        failoverMs > 0
            ? "could not accept writes for up to " + Words.duration(failoverMs)
            : "needed an election to accept writes again";
    return format(
        " It had %s and led %s%s.",
        Words.count(replicas, "replica", "replicas"),
        Words.count(leaders, "group", "groups"),
        leaders == 0 ? "" : ", which " + failover);
  }

  private String effect() {
    if (unavailableMax == 0) {
      boolean isHarmless = groups > 0 && leaders == 0 && source == Source.WATCHED;
      return isHarmless ? " No group was seen unavailable because of it." : "";
    }
    String lasting = source == Source.WATCHED ? ", for " : ", for at least ";
    return format(
        " Up to %,d of %s %s %s%s.",
        unavailableMax,
        Words.count(groups, "group", "groups"),
        unavailableMax == 1 ? "was" : "were",
        failoverMs == NOT_MEASURED ? "unavailable" : "without a quorum",
        unavailableMs == 0 ? "" : lasting + Words.duration(unavailableMs));
  }
}
