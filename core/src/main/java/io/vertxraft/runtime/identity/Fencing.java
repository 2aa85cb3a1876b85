package io.vertxraft.runtime.identity;

import io.vertx.core.Future;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.consensus.LogView;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.recovery.MemberMetadata;
import io.vertxraft.runtime.recovery.SecondGroup;
import java.util.function.Consumer;

/**
 * Takes a member out of a {@linkplain SecondGroup second group}. The claim is recorded first, so
 * that a restart changes nothing. Confined to the node's context.
 */
final class Fencing {
  private final MemberContext parts;
  private final MemberMetadata metadata;
  private final Runnable rejoin;
  private final Consumer<Rejected> excluded;

  Fencing(
      MemberContext parts, MemberMetadata metadata, Runnable rejoin, Consumer<Rejected> excluded) {
    this.parts = parts;
    this.metadata = metadata;
    this.rejoin = rejoin;
    this.excluded = excluded;
  }

  /** Raises the alarm of a member that starts fenced. */
  void start() {
    if (parts.core().eligibility().isFenced()) {
      raiseAlarm();
    }
  }

  /** Fences the member, and makes it rejoin the claiming group if no data is lost by that. */
  void claimedBy(long claimant) {
    long now = parts.scheduler().nanoTime();
    parts.host().step(raft -> raft.fence("an existing group has claimed this node", now));
    metadata
        .claimedBy(claimant)
        .compose(recorded -> holdsNoCommand())
        .onFailure(parts.failed()::accept)
        .onSuccess(
            isEmpty -> {
              if (isEmpty) {
                rejoin.run();
              } else {
                raiseAlarm();
              }
            });
  }

  private Future<Boolean> holdsNoCommand() {
    LogView log = parts.core().log();
    long durable = log.durableIndex();
    return parts.core().eligibility().isDamaged()
            || log.cachedFrom(durable + 1, Integer.MAX_VALUE, Long.MAX_VALUE).stream()
                .anyMatch(SecondGroup::isOfApplication)
        ? Future.succeededFuture(false)
        : SecondGroup.holdsNoCommand(parts.storage(), log.firstIndex(), durable);
  }

  private void raiseAlarm() {
    parts
        .alarms()
        .raise(
            RaftAlarm.SECOND_GROUP,
            SecondGroup.advice(
                parts.core().nodeId(), parts.options().getGroupId(), metadata.claimedBy()));
    excluded.accept(Rejections.notLeader(parts));
  }
}
