package io.vertxraft.console.impl.explain;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.ConfigurationStatus;
import io.vertxraft.FollowerStatus;
import io.vertxraft.Member;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.impl.text.Conditions;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** A membership change in progress. */
public final class PendingChange {
  private final QuorumVerdict verdict;
  private final RaftStatus status;
  private final ConfigurationStatus configuration;
  private final List<String> adding;
  private final List<String> promoting;
  private final List<String> demoting;
  private final List<String> removing;

  private PendingChange(QuorumVerdict verdict, RaftStatus status) {
    this.verdict = verdict;
    this.status = status;
    this.configuration = status.getConfiguration();
    List<String> before = verdict.voters().sets().get(0);
    List<String> voters = configuration.getNextVoters();
    List<String> learners = configuration.getNextLearners();
    adding = ids(configuration.getJoining()::contains);
    promoting = ids(id -> voters.contains(id) && !before.contains(id) && !adding.contains(id));
    demoting = ids(id -> learners.contains(id) && before.contains(id));
    removing = ids(id -> !voters.contains(id) && !learners.contains(id));
  }

  /** Returns the change in progress, if there is one. */
  public static Optional<PendingChange> of(QuorumVerdict verdict) {
    return verdict
        .membership()
        .filter(status -> verdict.state() != QuorumVerdict.State.REMOVED)
        .filter(status -> status.getConfiguration() != null)
        .filter(status -> status.getConfiguration().isChanging())
        .map(status -> new PendingChange(verdict, status));
  }

  private List<String> ids(Predicate<String> test) {
    return status.getMembers().stream().map(Member::getNodeId).filter(test).toList();
  }

  /** Returns the learners that must catch up before the change can continue. */
  private List<MemberVerdict> awaited() {
    return verdict.members().stream()
        .filter(member -> !member.voter())
        .filter(member -> adding.contains(member.nodeId()) || promoting.contains(member.nodeId()))
        .toList();
  }

  /** Returns the learner whose problem blocks the change. */
  Optional<MemberVerdict> blocker() {
    return awaited().stream().filter(member -> !verdict.isInOrder(member)).findFirst();
  }

  private String phase() {
    if (verdict.voters().isJoint()) {
      return "JOINT";
    }
    return awaited().isEmpty() ? "FINISHING" : "CATCHING_UP";
  }

  /** Returns the progress of the slowest learner, or null if it is unknown. */
  private Integer percent() {
    RaftStatus leader = verdict.leader().orElse(null);
    List<String> ids = awaited().stream().map(MemberVerdict::nodeId).toList();
    if (leader == null || blocker().isPresent()) {
      return null;
    }
    return leader.getFollowers().stream()
        .filter(follower -> ids.contains(follower.getNodeId()))
        .map(follower -> percent(follower, leader))
        .min(Integer::compare)
        .orElse(null);
  }

  private static int percent(FollowerStatus follower, RaftStatus leader) {
    // A partial snapshot stands for the same share of the entries that it covers.
    double has =
        follower.getSnapshotBytesTotal() > 0
            ? (double) follower.getSnapshotIndex()
                * follower.getSnapshotBytesDone()
                / follower.getSnapshotBytesTotal()
            : follower.getMatchIndex();
    return (int) Math.min(100, 100 * has / Math.max(1, leader.getCommitIndex()));
  }

  /** Returns the change and what it is waiting for. */
  String text() {
    List<String> parts = new ArrayList<>();
    part(parts, "Adding %s (learner)", adding);
    part(parts, "Promoting %s", promoting);
    part(parts, "Demoting %s", demoting);
    part(parts, "Removing %s", removing);
    return (parts.isEmpty() ? "Changing the membership" : String.join(", ", parts))
        + ": "
        + progress();
  }

  private static void part(List<String> parts, String pattern, List<String> ids) {
    if (!ids.isEmpty()) {
      String text = String.format(Locale.ROOT, pattern, Words.list(ids));
      parts.add(parts.isEmpty() ? text : Character.toLowerCase(text.charAt(0)) + text.substring(1));
    }
  }

  private String progress() {
    MemberVerdict blocker = blocker().orElse(null);
    if (blocker != null) {
      String address =
          status.getMembers().stream()
              .filter(member -> member.getNodeId().equals(blocker.nodeId()))
              .map(member -> " at " + OptionText.address(member.getHost(), member.getPort()))
              .findFirst()
              .orElse("");
      return blocker.condition() == MemberCondition.DOWN && awaited().size() == 1
          ? blocker.detail() + address
          : Conditions.describe(blocker) + (blocker.condition().isAbsent() ? address : "");
    }
    if (verdict.leader().isEmpty()) {
      return "waiting for a leader";
    }
    Integer percent = percent();
    return switch (phase()) {
      case "JOINT" -> "committing the joint configuration";
      case "FINISHING" -> "committing the new configuration";
      default -> percent == null ? "catching up" : format("catching up, %d %%", percent);
    };
  }

  public JsonObject toJson() {
    return new JsonObject()
        .put("text", text())
        .put("phase", phase())
        .put("adding", new JsonArray(adding))
        .put("removing", new JsonArray(removing))
        .put("promoting", new JsonArray(promoting))
        .put("demoting", new JsonArray(demoting))
        .put("percent", percent())
        .put("cancellable", configuration.isCancellable());
  }
}
