package io.vertxraft.runtime.log;

import io.vertxraft.Member;
import io.vertxraft.ProcessStatus;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.state.CountedState;
import io.vertxraft.impl.state.StateAccount;
import io.vertxraft.impl.state.StateBudget;
import io.vertxraft.impl.state.StateBudget.Limit;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.recovery.MemberMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits a {@link CountedState} to what every member of its group can hold. Confined to the node's
 * context.
 *
 * <p>A member without a host reads the limit of each peer from its status. It records them in its
 * storage, so that the group does not outgrow a member that is down, whichever member leads
 * meanwhile. Hosts exchange their sizes and limits in their pings.
 */
final class StateLimit {
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final MemberContext parts;
  private final MemberMetadata metadata;
  private final LongSupplier snapshotBytes;

  /** Null if the state machine counts nothing. */
  private final CountedState state;

  private final StateBudget budget;
  private final Limit own;
  private final StateAccount account;

  /** When the poll of each peer began that is in flight or has succeeded. */
  private final Map<String, Long> polledAt = new HashMap<>();

  private boolean isCounting;
  private long lookedAt;

  StateLimit(MemberContext parts, MemberMetadata metadata, LongSupplier snapshotBytes) {
    this.parts = parts;
    this.state = parts.features().counted().orElse(null);
    this.metadata = metadata;
    this.snapshotBytes = snapshotBytes;
    String self = parts.options().getNodeId();
    this.budget =
        parts.shared().isHosted()
            ? parts.shared().supervision().stateOf(self)
            : new StateBudget(
                Limit.of(
                    self,
                    parts.options().getStateBytesMax(),
                    parts.scheduler().processUse().heapMaxBytes()));
    this.own = budget.limit();
    this.account = new StateAccount(budget);
    // A host raises one alarm for all its replicas.
    if (!parts.shared().isHosted()) {
      parts
          .alarms()
          .watch(RaftAlarm.STATE_LIMIT, budget::alarm, "the state is well below its limit");
    }
  }

  void start() {
    if (state != null) {
      isCounting = true;
      state.countIn(account);
      update();
    }
  }

  void stop() {
    isCounting = false;
    account.close();
  }

  /** Follows the members and their limits; call with the member's other periodic checks. */
  void look() {
    if (isCounting && parts.scheduler().nanoTime() - lookedAt >= LOOK_NANOS) {
      update();
    }
  }

  private void update() {
    lookedAt = parts.scheduler().nanoTime();
    account.saved(state.countsAll() ? 0 : snapshotBytes.getAsLong());
    List<String> peers =
        CurrentMembers.of(parts.options(), parts.core()).stream()
            .map(Member::getNodeId)
            .filter(id -> !id.equals(own.nodeId()))
            .toList();
    if (parts.shared().isHosted()) {
      account.peers(
          peers.stream()
              .map(parts.shared().supervision()::stateOf)
              .filter(Objects::nonNull)
              .toList());
    } else if (own.bytesMax() > 0) {
      budget.limit(
          peers.stream()
              .map(id -> new Limit(id, metadata.stateBytesMax(id)))
              .reduce(own, Limit::orLower));
      polledAt.values().removeIf(at -> lookedAt - at >= POLL_NANOS);
      if (parts.core().leaderId() != null) {
        peers.stream().filter(id -> !polledAt.containsKey(id)).forEach(this::poll);
      }
    }
  }

  private void poll(String peer) {
    polledAt.put(peer, lookedAt);
    parts
        .peers()
        .decodedStatus(peer, parts.options().getElectionTimeoutMs())
        .onSuccess(status -> record(peer, status))
        .onFailure(silent -> polledAt.remove(peer));
  }

  /** A witness holds no state. A member that is starting states no limit, so its last one stays. */
  private void record(String peer, RaftStatus status) {
    long bytesMax = status.getWitness() == null ? status.getProcess().getStateBytesMax() : 0;
    if (isCounting && bytesMax >= 0) {
      metadata.stateBytesMax(peer, bytesMax).onFailure(parts::storageFailed);
      update();
    }
  }

  void describe(ProcessStatus target) {
    if (state != null) {
      target.setStateBytes(budget.bytes()).setStateBytesMax(own.bytesMax());
    }
  }
}
