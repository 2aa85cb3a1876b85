package io.vertxraft.runtime.host.balancing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.runtime.context.ReplicaView;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/**
 * Makes a call for the groups of a whole cluster: one node after the other makes it on its
 * replicas, in batches. Confined to the host's context.
 */
final class ReplicaSweep {
  private static final String AFTER = "after";
  private static final String FAILURE = "failure";

  /** How many groups a node wakes at a time. */
  private static final int BATCH = 64;

  private final HostParts parts;
  private final String kind;
  private final BiPredicate<JsonObject, ReplicaView> needs;
  private final BiFunction<JsonObject, RaftNode, Future<?>> call;

  /**
   * Serves the requests of one kind.
   *
   * @param needs whether a request would change a replica
   */
  ReplicaSweep(
      HostParts parts,
      String kind,
      BiPredicate<JsonObject, ReplicaView> needs,
      BiFunction<JsonObject, RaftNode, Future<?>> call) {
    this.parts = parts;
    this.kind = kind;
    this.needs = needs;
    this.call = call;
    parts.calls().handle(kind, (from, request) -> batch(request));
  }

  /** Returns the failures of nodes and groups. */
  Future<List<String>> run(JsonObject request) {
    List<String> nodes = parts.nodes().all().stream().map(Member::getNodeId).toList();
    List<String> failures = new ArrayList<>();
    return askEach(nodes.iterator(), request, failures).map(failures);
  }

  private Future<Void> askEach(Iterator<String> nodes, JsonObject request, List<String> failures) {
    return nodes.hasNext()
        ? ask(nodes.next(), request, "", failures)
            .compose(asked -> askEach(nodes, request, failures))
        : Future.succeededFuture();
  }

  /** Never fails, so that one node or group holds back no other. */
  private Future<Void> ask(String node, JsonObject request, String after, List<String> failures) {
    RaftOptions defaults = parts.options().getGroupDefaults();
    long timeoutMs = defaults.getApplyTimeoutMs() + 3 * defaults.getElectionTimeoutMs();
    return parts
        .calls()
        .call(
            node,
            kind,
            request.copy().put(AFTER, after),
            timeoutMs,
            () -> parts.liveness().isUp(node))
        .otherwise(cause -> JsonObject.of(FAILURE, cause.getMessage()))
        .compose(
            reply -> {
              if (reply.getString(FAILURE) != null) {
                failures.add(reply.getString(FAILURE));
              }
              String next = reply.getString(AFTER);
              return next == null ? Future.succeededFuture() : ask(node, request, next, failures);
            });
  }

  /** Replies with the first failure, and with the id after which to continue. */
  private Future<JsonObject> batch(JsonObject request) {
    String after = request.getString(AFTER, "");
    List<Future<?>> calls = new ArrayList<>();
    JsonObject reply = new JsonObject();
    for (Replica replica : parts.replicas().all().tailMap(after, false).values()) {
      if (replica.isReopening()) {
        reply.getMap().putIfAbsent(FAILURE, parts.nodeId() + " is still opening its replicas");
      }
      RaftNode node = replica.node();
      if (node != null && needs.test(request, replica.view())) {
        calls.add(
            CallerFutures.completeOn(parts.scheduler(), call.apply(request, node))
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
