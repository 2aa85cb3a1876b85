package io.vertxraft.console.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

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
  private final Promise<JsonObject> answer = Promise.promise();
  private final Set<String> unreachable = new TreeSet<>();
  private final List<JsonObject> named = new ArrayList<>();
  private List<String> running;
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
    list(null);
    return answer.future();
  }

  private void list(String after) {
    GroupFilter filter = new GroupFilter().setLimit(GroupFilter.LIMIT_MAX).setAfter(after);
    host.listGroups(filter).onSuccess(this::listed).onFailure(answer::fail);
  }

  private void listed(GroupPage page) {
    unreachable.addAll(page.unreachable());
    page.groups().forEach(this::check);
    if (page.next() == null) {
      answer.complete(toJson());
    } else {
      list(page.next());
    }
  }

  private void check(GroupInfo group) {
    if (!group.voters().isEmpty()
        && Collections.disjoint(group.voters(), stopped)
        && Collections.disjoint(group.learners(), stopped)) {
      return;
    }
    affected++;
    String risk = risk(group);
    if (risk != null && ++atRisk <= GROUPS_NAMED_MAX) {
      named.add(new JsonObject().put("groupId", group.groupId()).put("reason", risk));
    }
  }

  /** Returns why a group needs the stopped nodes, or null if it does not. */
  private String risk(GroupInfo group) {
    if (group.state() == GroupState.MOVING) {
      return "its members are changing";
    }
    if (group.voters().isEmpty()) {
      return "its voters are unknown, so check it by itself with --group";
    }
    if (group.inSync().isEmpty()) {
      return "no leader reports which of its voters are in sync";
    }
    long remaining = group.inSync().stream().filter(id -> !stopped.contains(id)).count();
    int required = group.voters().size() / 2 + 1;
    if (remaining >= required) {
      return null;
    }
    List<String> missing =
        group.voters().stream()
            .filter(id -> !stopped.contains(id) && !group.inSync().contains(id))
            .toList();
    return format(
        "%s%d of %s would remain, and it requires %d",
        missing.isEmpty()
            ? ""
            : Words.list(missing)
                + (missing.size() == 1 ? " is" : " are")
                + " down or not in sync, so ",
        remaining,
        Words.count(group.voters().size(), "voter", "voters"),
        required);
  }

  /** The listing lacks the groups that only silent nodes hold, which matters if one still runs. */
  private boolean mayMissGroups() {
    return !Collections.disjoint(unreachable, stopped)
        && !(stopped.containsAll(unreachable) && Collections.disjoint(unreachable, running));
  }

  private String text() {
    if (atRisk > 0) {
      return format(
          "Not safe: stopping %s endangers %d of %s. Group %s: %s.",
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
            host.nodeId(), Words.list(List.copyOf(unreachable)))
        : format(
            "Safe: stopping %s affects %s, and none loses its quorum.",
            Words.list(stopped), Words.count(affected, "group", "groups"));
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
        .put("unreachable", new JsonArray(List.copyOf(unreachable)))
        .put("text", text());
  }
}
