package io.vertxraft.runtime.host.replica;

import io.vertx.core.Future;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.host.wire.CreationMessages.Elect;
import io.vertxraft.runtime.host.wire.CreationMessages.Prepare;
import io.vertxraft.runtime.host.wire.CreationMessages.Prepared;
import io.vertxraft.runtime.host.wire.CreationMessages.Start;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostProtocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Prepares and starts the first replicas of a group on its founders. Confined to the host's
 * context.
 */
public final class GroupLaunch {
  private final HostParts parts;
  private final LifecycleCalls calls;

  /** How many groups each node has been asked to lead first. */
  private final Map<String, Integer> firstLeaders = new HashMap<>();

  public GroupLaunch(HostParts parts, LifecycleCalls calls) {
    this.parts = parts;
    this.calls = calls;
  }

  /**
   * Stores prepared replicas on some founders.
   *
   * @param decider see {@link ReplicaRecord#coordinatorEpoch()}
   * @return the charter that binds those replicas, and has the other founders as absent
   */
  public Future<GroupCharter> prepare(
      String groupId, GroupCharter charter, List<String> nodes, long decider) {
    Prepare request =
        new Prepare(
            new GroupRef(groupId, charter.identity()),
            parts.cluster().stamp(),
            ReplicaRecord.prepared(charter, decider));
    List<Future<Prepared>> answers = nodes.stream().map(node -> prepare(node, request)).toList();
    return Future.join(answers)
        .map(
            prepared -> {
              GroupCharter bound = charter;
              for (String id : charter.founderIds()) {
                bound =
                    bound.with(
                        id,
                        nodes.contains(id)
                            ? answers.get(nodes.indexOf(id)).result().incarnation()
                            : MembershipEntry.Member.ABSENT);
              }
              return bound;
            });
  }

  private Future<Prepared> prepare(String node, Prepare request) {
    return calls
        .whileUp(node, HostProtocol.PREPARE, request)
        .andThen(
            done ->
                parts
                    .conditions()
                    .tried(
                        node, !LifecycleErrors.is(done.cause(), Rejected.Reason.NODE_UNAVAILABLE)));
  }

  /**
   * Starts the prepared replicas. Fails if none has started, because a rebuilt registry would not
   * find the group.
   */
  public Future<Void> start(String groupId, GroupCharter charter) {
    Start request = new Start(new GroupRef(groupId, charter.identity()), charter);
    List<Future<?>> starts = new ArrayList<>();
    for (MembershipEntry.Member founder : charter.founders()) {
      starts.add(
          founder.isAbsent()
              ? Future.failedFuture(calls.missing(List.of(founder.id())))
              : calls.whileUp(founder.id(), HostProtocol.START, request));
    }
    return finish(groupId, charter, starts).compose(elected -> Future.any(starts)).mapEmpty();
  }

  /** Waits for the starts, one for each founder, and for the first leader. */
  private Future<Void> finish(String groupId, GroupCharter charter, List<Future<?>> starts) {
    return LifecycleCalls.settled(starts)
        .compose(started -> elect(groupId, charter, starts))
        .map(elected -> requireStarted(starts));
  }

  /** A founder that is merely silent starts later, but one that has failed needs an operator. */
  private static Void requireStarted(List<Future<?>> starts) {
    for (Future<?> start : starts) {
      if (start.cause() instanceof IllegalStateException failure) {
        throw new IllegalStateException(
            "the group was created, but " + failure.getMessage(), failure);
      }
    }
    return null;
  }

  /** Lets one founder campaign now that all listen, and waits until they know a leader. */
  private Future<Void> elect(String groupId, GroupCharter charter, List<Future<?>> starts) {
    List<MembershipEntry.Member> started = new ArrayList<>();
    for (int i = 0; i < starts.size(); i++) {
      if (starts.get(i).succeeded()) {
        started.add(charter.founders().get(i));
      }
    }
    if (started.isEmpty()) {
      return Future.succeededFuture();
    }
    String leader =
        Collections.min(
                started,
                Comparator.comparing((MembershipEntry.Member each) -> each.priority() == 0)
                    .thenComparing(each -> parts.liveness().isDraining(each.id()))
                    .thenComparingInt(each -> -each.priority())
                    .thenComparingInt(each -> firstLeaders.getOrDefault(each.id(), 0))
                    .thenComparingLong(MembershipEntry.Member::incarnation))
            .id();
    firstLeaders.merge(leader, 1, Integer::sum);
    return calls.toAll(
        started.stream().map(MembershipEntry.Member::id).toList(),
        HostProtocol.ELECT,
        new Elect(new GroupRef(groupId, charter.identity()), leader));
  }
}
