package io.vertxraft.runtime.host.balancing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.HostCall;
import io.vertxraft.runtime.host.wire.OperationMessages.Swept;
import io.vertxraft.runtime.hosting.ReplicaView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Makes a call for the groups of a whole cluster: one node after the other makes it on its
 * replicas, in batches. Confined to the host's context.
 */
final class ReplicaSweep {
  /** How many groups a node wakes at a time. */
  private static final int BATCH = 64;

  private final HostParts parts;

  ReplicaSweep(HostParts parts) {
    this.parts = parts;
  }

  /**
   * Returns the failures of nodes and groups.
   *
   * @param request makes the request for the batch after a group id
   */
  <Q> Future<List<String>> run(HostCall<Q, Swept> kind, Function<String, Q> request) {
    RaftOptions defaults = parts.options().getGroupDefaults();
    long timeoutMs = defaults.getApplyTimeoutMs() + 3 * defaults.getElectionTimeoutMs();
    List<String> failures = new ArrayList<>();
    Future<Void> swept = Future.succeededFuture();
    for (Member node : parts.nodes().all()) {
      String id = node.getNodeId();
      Function<String, Future<Swept>> batch =
          after ->
              parts
                  .calls()
                  .call(id, kind, request.apply(after), timeoutMs, () -> parts.liveness().isUp(id));
      swept = swept.compose(earlier -> ask(batch, "", failures));
    }
    return swept.map(failures);
  }

  /** Never fails, so that one node or group holds back no other. */
  private static Future<Void> ask(
      Function<String, Future<Swept>> batch, String after, List<String> failures) {
    return batch
        .apply(after)
        .otherwise(cause -> new Swept(cause.getMessage(), null))
        .compose(
            reply -> {
              if (reply.failure() != null) {
                failures.add(reply.failure());
              }
              return reply.after() == null
                  ? Future.succeededFuture()
                  : ask(batch, reply.after(), failures);
            });
  }

  /**
   * Makes a call on the next local replicas after a group id.
   *
   * @param needs whether the call would change a replica
   */
  Future<Swept> batch(
      String after, Predicate<ReplicaView> needs, Function<RaftNode, Future<?>> call) {
    List<Future<?>> calls = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    for (Replica replica : parts.replicas().all().tailMap(after, false).values()) {
      if (replica.isReopening() && failures.isEmpty()) {
        failures.add(parts.nodeId() + " is still opening its replicas");
      }
      RaftNode node = replica.node();
      if (node != null && needs.test(replica.view())) {
        calls.add(
            CallerFutures.completeOn(parts.scheduler(), call.apply(node))
                .onFailure(cause -> failures.add(describe(replica, cause))));
      }
      if (calls.size() == BATCH) {
        return outcome(calls, failures, replica.groupId());
      }
    }
    return outcome(calls, failures, null);
  }

  private static Future<Swept> outcome(List<Future<?>> calls, List<String> failures, String last) {
    // A batch that fails as a whole points to a node that would fail the further groups too.
    return LifecycleCalls.settled(calls)
        .map(
            done ->
                new Swept(
                    failures.isEmpty() ? null : failures.get(0),
                    calls.stream().allMatch(Future::failed) ? null : last));
  }

  private static String describe(Replica replica, Throwable cause) {
    return format("group '%s': %s", replica.groupId(), cause.getMessage());
  }
}
