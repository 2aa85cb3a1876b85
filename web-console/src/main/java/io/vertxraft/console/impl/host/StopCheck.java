package io.vertxraft.console.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupInfo;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.impl.quorum.QuorumVerdict.Risk;
import io.vertxraft.impl.quorum.QuorumVerdict.Stop;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Decides whether every group keeps its quorum if some nodes are stopped now.
 *
 * <p>It lists the groups again instead of reusing a listing, so a node that a script has just
 * stopped does not count. It wakes no group.
 */
public final class StopCheck {
  private static final int EXIT_NOT_SAFE = 3;
  private static final int GROUPS_NAMED_MAX = 10;

  private final RaftHost host;
  private final List<String> stopped;
  private final List<JsonObject> named = new ArrayList<>();
  private List<String> running;
  private List<String> active;
  private List<String> unreachable;
  private int affected;
  private int atRisk;

  private StopCheck(RaftHost host, List<String> stopped) {
    this.host = host;
    this.stopped = stopped;
  }

  /**
   * Returns the body of the {@code safe-to-stop} endpoint. Fails with an {@link
   * IllegalArgumentException} for an unknown node.
   */
  public static Future<JsonObject> of(RaftHost host, List<String> nodeIds) {
    return host.status().compose(new StopCheck(host, nodeIds.stream().distinct().toList())::run);
  }

  private Future<JsonObject> run(HostStatus status) {
    List<String> nodes = status.nodes().stream().map(NodeInfo::nodeId).toList();
    for (String id : stopped) {
      if (!nodes.contains(id)) {
        return Future.failedFuture(
            new IllegalArgumentException(
                format(
                    "nodes contains '%s', which is not a node; nodes are %s",
                    id, Words.list(nodes))));
      }
    }
    running = status.nodes().stream().filter(NodeInfo::up).map(NodeInfo::nodeId).toList();
    active =
        status.nodes().stream().filter(n -> !n.decommissioning()).map(NodeInfo::nodeId).toList();
    return GroupOverview.of(host, false)
        .map(
            groups -> {
              unreachable = groups.unreachable();
              groups.cohorts().forEach(this::check);
              return toJson();
            });
  }

  private void check(GroupOverview.Cohort cohort) {
    GroupInfo group = cohort.sample();
    if (!group.voters().isEmpty()
        && Collections.disjoint(group.voters(), stopped)
        && Collections.disjoint(group.learners(), stopped)) {
      return;
    }
    affected += cohort.size();
    String risk = risk(group);
    if (risk != null) {
      atRisk += cohort.size();
      for (GroupInfo each : cohort.first()) {
        named.add(new JsonObject().put("groupId", each.groupId()).put("reason", risk));
      }
      named.sort(Comparator.comparing(each -> each.getString("groupId")));
      named.subList(Math.min(named.size(), GROUPS_NAMED_MAX), named.size()).clear();
    }
  }

  /** Returns why a group needs the stopped nodes, or null if it does not. */
  private String risk(GroupInfo group) {
    if (group.voters().isEmpty()) {
      return "its voters are unknown, so check it by itself with --group";
    }
    QuorumSummary summary = QuorumSummary.of(group);
    Stop stop = summary.without(stopped);
    List<String> missing =
        summary.members().stream()
            .filter(member -> member.voter() && !member.counts())
            .map(MemberVerdict::nodeId)
            .filter(id -> !stopped.contains(id))
            .toList();
    String cause =
        missing.isEmpty()
            ? ""
            : format(
                "%s %s down or not in sync, so ",
                Words.list(missing), missing.size() == 1 ? "is" : "are");
    return switch (summary.leader() == null ? Risk.NO_LEADER_REPORT : stop.risk()) {
      case NONE -> null;
      case NO_LEADER_REPORT -> "no leader reports which of its voters are in sync";
      case PENDING_CHANGE -> "its members are changing";
      case NO_SUCCESSOR -> "no other voter may become the leader";
      case QUORUM ->
          format(
              "%s%d of %s would remain, and it requires %d",
              cause,
              stop.tally().up(),
              Words.count(stop.tally().voters(), "voter", "voters"),
              stop.tally().required());
    };
  }

  /** The listing lacks the groups that only silent nodes hold, which matters if one still runs. */
  private boolean mayMissGroups() {
    return !Collections.disjoint(unreachable, stopped)
        && !(stopped.containsAll(unreachable) && Collections.disjoint(unreachable, running));
  }

  /**
   * No listing shows the registry's voters. They are among the active nodes, and tolerate at least
   * one failure if there are three of those.
   */
  private boolean mayEndRegistry() {
    long missing =
        active.stream().filter(id -> stopped.contains(id) || unreachable.contains(id)).count();
    return !unreachable.containsAll(stopped) && missing > (active.size() < 3 ? 0 : 1);
  }

  private String text() {
    if (atRisk > 0) {
      return format(
          "Not safe: stopping %s endangers %,d of %s. Group %s: %s.",
          Words.list(stopped),
          atRisk,
          Words.count(affected, "group", "groups"),
          named.get(0).getString("groupId"),
          named.get(0).getString("reason"));
    }
    return mayMissGroups()
        ? format(
            "Not safe: %s has no answer from %s, so it cannot tell which groups they hold. Retry,"
                + " or ask another node.",
            host.nodeId(), Words.list(unreachable))
        : format(
            "Safe: stopping %s affects %s, and none loses its quorum.%s",
            Words.list(stopped),
            Words.count(affected, "group", "groups"),
            mayEndRegistry()
                ? " The registry may lose its quorum; groups can then be neither created nor destroyed."
                : "");
  }

  private JsonObject toJson() {
    boolean isSafe = atRisk == 0 && !mayMissGroups();
    return new JsonObject()
        .put("seenFrom", host.nodeId())
        .put("down", new JsonArray(stopped))
        .put("safe", isSafe)
        .put("exitCode", isSafe ? 0 : EXIT_NOT_SAFE)
        .put("affected", affected)
        .put("atRisk", atRisk)
        .put("groups", new JsonArray(named))
        .put("unreachable", new JsonArray(unreachable))
        .put("text", text());
  }
}
