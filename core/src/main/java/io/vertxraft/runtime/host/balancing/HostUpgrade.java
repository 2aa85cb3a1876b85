package io.vertxraft.runtime.host.balancing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.runtime.host.lifecycle.GroupLifecycle;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Executes {@link RaftHost#finalizeUpgrade}: one node after the other finalizes the groups of its
 * replicas, in batches. Confined to the host's context.
 */
final class HostUpgrade {
  private static final String KIND = "finalizeUpgrade";
  private static final String AFTER = "after";
  private static final String FAILURE = "failure";

  /** How many groups a node wakes at a time. */
  private static final int BATCH = 64;

  private final HostParts parts;
  private final GroupLifecycle lifecycle;

  HostUpgrade(HostParts parts, GroupLifecycle lifecycle) {
    this.lifecycle = lifecycle;
    this.parts = parts;
    parts.calls().handle(KIND, (from, request) -> finalizeBatch(request.getString(AFTER, "")));
  }

  /** Returns the number of groups that this node leads and whose upgrade awaits finalization. */
  int pending() {
    return (int)
        parts.replicas().all().values().stream()
            .map(Replica::view)
            .filter(
                view -> view.ready() && (view.hasOlderFormat() || lifecycle.awaitsFinalization()))
            .count();
  }

  Future<Void> run() {
    List<String> nodes = parts.nodes().all().stream().map(Member::getNodeId).toList();
    List<String> failures = new ArrayList<>();
    return askEach(nodes.iterator(), failures)
        .compose(
            asked ->
                failures.isEmpty()
                    ? buildRegistry()
                    : Future.failedFuture(
                        new Rejected(
                            Rejected.Reason.VERSION_UNSUPPORTED,
                            "not every group is finalized: " + failures.get(0),
                            null)));
  }

  private Future<Void> buildRegistry() {
    return parts.roster().isComplete()
        ? Future.succeededFuture()
        : lifecycle.rebuildRegistry(List.of());
  }

  private Future<Void> askEach(Iterator<String> nodes, List<String> failures) {
    return nodes.hasNext()
        ? ask(nodes.next(), "", failures).compose(asked -> askEach(nodes, failures))
        : Future.succeededFuture();
  }

  /** Never fails, so that one node or group holds back no other. */
  private Future<Void> ask(String node, String after, List<String> failures) {
    RaftOptions defaults = parts.options().getGroupDefaults();
    long timeoutMs = defaults.getApplyTimeoutMs() + 3 * defaults.getElectionTimeoutMs();
    return parts
        .calls()
        .call(node, KIND, JsonObject.of(AFTER, after), timeoutMs, () -> parts.liveness().isUp(node))
        .otherwise(cause -> JsonObject.of(FAILURE, cause.getMessage()))
        .compose(
            reply -> {
              if (reply.getString(FAILURE) != null) {
                failures.add(reply.getString(FAILURE));
              }
              String next = reply.getString(AFTER);
              return next == null ? Future.succeededFuture() : ask(node, next, failures);
            });
  }

  /** Replies with the first failure, and with the id after which to continue. */
  private Future<JsonObject> finalizeBatch(String after) {
    List<Future<Integer>> calls = new ArrayList<>();
    JsonObject reply = new JsonObject();
    for (Replica replica : parts.replicas().all().tailMap(after, false).values()) {
      RaftNode node = replica.node();
      if (node != null && replica.view().hasOlderFormat()) {
        calls.add(
            CallerFutures.completeOn(parts.scheduler(), node.finalizeUpgrade())
                .onFailure(cause -> reply.getMap().putIfAbsent(FAILURE, describe(replica, cause))));
      }
      if (calls.size() == BATCH) {
        reply.put(AFTER, replica.groupId());
        break;
      }
    }
    return Future.join(calls)
        .transform(
            done -> {
              // Such a batch points to a node that fails the further groups too, each after a wait.
              if (calls.stream().allMatch(Future::failed)) {
                reply.remove(AFTER);
              }
              return Future.succeededFuture(reply);
            });
  }

  private static String describe(Replica replica, Throwable cause) {
    return format("group '%s': %s", replica.groupId(), cause.getMessage());
  }
}
