package io.vertxraft.console;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.impl.text.Conditions;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.quorum.QuorumVerdict.Safety;
import io.vertxraft.impl.quorum.QuorumVerdict.Stop;
import io.vertxraft.impl.quorum.Tally;
import io.vertxraft.impl.text.Words;
import java.util.Collection;
import java.util.List;

/**
 * Calculates whether a group would keep its quorum if some members were stopped now. Members that
 * are down, lagging or unable to store entries do not count. Changes nothing.
 */
public final class WhatIf {
  /** The exit code of {@code raftctl} for a group that would be unavailable. */
  private static final int EXIT_NOT_SAFE = 3;

  private final ClusterView view;
  private final QuorumVerdict verdict;
  private final List<String> down;
  private final List<String> up;
  private final Stop stop;

  private WhatIf(ClusterView view, List<String> down) {
    this.view = view;
    this.verdict = view.verdict();
    this.down = down;
    this.up = verdict.counted().stream().filter(id -> !down.contains(id)).toList();
    this.stop = verdict.without(down);
  }

  /**
   * Assumes that the given members are down.
   *
   * @param down their node ids
   * @throws IllegalArgumentException if an id is not a member
   */
  public static WhatIf without(ClusterView view, Collection<String> down) {
    List<String> members = view.members().stream().map(MemberReport::nodeId).toList();
    for (String id : down) {
      if (!members.contains(id)) {
        throw new IllegalArgumentException(
            format(
                "down contains '%s', which is not a member; members are %s",
                Words.plain(id), Words.list(members)));
      }
    }
    return new WhatIf(view, down.stream().distinct().toList());
  }

  /**
   * Returns whether the members can be stopped: a quorum remains, also throughout a pending
   * membership change, and can elect a leader. False if the reports do not show that.
   */
  public boolean isSafe() {
    return stop.safety() == Safety.SAFE;
  }

  /** Returns whether the remaining members that count now are a majority of every voter set. */
  public boolean hasMajority() {
    return faultTolerance() >= 0;
  }

  /** Returns how many more members may fail; negative without a quorum. */
  public int faultTolerance() {
    return verdict.voters().tally(up).spare();
  }

  /** Returns {@link #faultTolerance()}. */
  public int faultToleranceNow() {
    return faultTolerance();
  }

  private String leaderId() {
    return verdict.leader().map(RaftStatus::getNodeId).orElse(null);
  }

  private boolean isLeaderLost() {
    return leaderId() != null && down.contains(leaderId());
  }

  private List<MemberVerdict> notCounted() {
    return verdict.members().stream()
        .filter(member -> member.voter() && !member.counts() && !down.contains(member.nodeId()))
        .toList();
  }

  /** Returns the verdict and its reason. */
  public String text() {
    List<MemberVerdict> missing = notCounted();
    String others = missing.isEmpty() ? "" : Conditions.summarize(missing, false) + ". ";
    return switch (stop.risk()) {
      case NONE -> "Safe: " + others + arithmetic() + "." + consequence();
      case QUORUM -> "Not safe: " + others + arithmetic() + ".";
      case PENDING_CHANGE ->
          format(
              "Not safe: %s%s after the membership change in progress. Wait until it has ended.",
              others, arithmetic());
      case NO_SUCCESSOR ->
          format("Not safe: %s%s, but none of them may become the leader.", others, arithmetic());
      case NO_LEADER_REPORT ->
          format(
              "Not safe: %s has no report from a leader, so it cannot tell which members are in"
                  + " sync. Retry, or ask another member.",
              view.seenFrom());
    };
  }

  private String arithmetic() {
    Tally tally = stop.tally();
    String voters = Words.count(tally.voters(), "voter", "voters");
    String required = tally.required() + (tally.required() == 1 ? " is" : " are") + " required";
    return down.isEmpty()
        ? format("%d of %s %s up; %s", tally.up(), voters, tally.up() == 1 ? "is" : "are", required)
        : format("Stopping %s leaves %d of %s; %s", Words.list(down), tally.up(), voters, required);
  }

  private String consequence() {
    long copies = verdict.copies().stream().filter(id -> !down.contains(id)).count();
    List<String> isolated = view.isolated().stream().filter(up::contains).toList();
    return format(
        " Fault tolerance: %d.%s%s%s",
        faultTolerance(),
        verdict.witnesses() == 0 ? "" : format(" Copies of the state: %d.", copies),
        isLeaderLost() ? " A new leader is elected." : "",
        isolated.isEmpty()
            ? ""
            : format(
                " Isolated, so counted for the quorum but not serving: %s.", Words.list(isolated)));
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    JsonArray sets = new JsonArray();
    for (VoterSet voters : view.configurations()) {
      sets.add(
          new JsonObject()
              .put("name", voters.name())
              .put("voters", new JsonArray(voters.voters()))
              .put("up", new JsonArray(voters.among(up)))
              .put("majority", voters.majority())
              .put("hasMajority", voters.spare(up) >= 0)
              .put("faultTolerance", voters.spare(up)));
    }
    return new JsonObject()
        .put("seenFrom", view.seenFrom())
        .put("down", new JsonArray(down))
        .put("safe", isSafe())
        .put("verdict", stop.safety().name())
        .put("exitCode", isSafe() ? 0 : EXIT_NOT_SAFE)
        .put("configurations", sets)
        .put("hasMajority", hasMajority())
        .put("faultTolerance", faultTolerance())
        .put("leaderId", leaderId())
        .put("leaderLost", isLeaderLost())
        .put(
            "now",
            new JsonObject()
                .put("inStep", new JsonArray(up))
                .put(
                    "notInStep",
                    new JsonArray(notCounted().stream().map(MemberVerdict::nodeId).toList()))
                .put("hasMajority", hasMajority())
                .put("faultTolerance", faultTolerance()))
        .put("text", text());
  }
}
