package io.vertxraft.runtime.log;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.ProcessStatus;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.impl.state.CountedState;
import io.vertxraft.impl.state.StateAccount;
import io.vertxraft.impl.state.StateBudget;
import io.vertxraft.impl.state.StateBudget.Limit;
import io.vertxraft.impl.state.StateBytes;
import io.vertxraft.impl.text.Words;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Arrival;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.meters.ProcessReports;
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
 * <p>A member without a host reads the limits of each peer from its status. It records them in its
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
  private final Limit heapLimit;
  private final StateAccount account;

  /** When the poll of each peer began that is in flight or has succeeded. */
  private final Map<String, Long> polledAt = new HashMap<>();

  /** What the present peers have stated since this member started. */
  private final Map<String, StateBytes> stated = new HashMap<>();

  private boolean isCounting;
  private long lookedAt;
  private long membersVersion;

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
    this.heapLimit = budget.limit();
    this.account = new StateAccount(budget);
    if (state != null && WorkingFiles.of(parts.storage()).isEmpty()) {
      budget.withdrawVolume();
    }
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
      account.onCrowded(this::crowded);
      state.countIn(account);
      update();
    }
  }

  void stop() {
    isCounting = false;
    account.close();
  }

  /** Called on any thread. The end of a turn starts the background work, even while quiescent. */
  private void crowded() {
    if (parts.features().evaluating().hasBackgroundWork()) {
      parts.scheduler().execute(() -> parts.host().step(raft -> {}));
    }
  }

  void turnEnded() {
    if (isCounting) {
      // Until a leader is ready, it applies what its predecessor has counted.
      account.leads(parts.core().isReady());
      if (membership().change().version() != membersVersion) {
        update();
      }
    }
  }

  /** Follows the members and their limits; call with the member's other periodic checks. */
  void look() {
    if (isCounting && parts.scheduler().nanoTime() - lookedAt >= LOOK_NANOS) {
      update();
    }
  }

  private void update() {
    lookedAt = parts.scheduler().nanoTime();
    membersVersion = membership().change().version();
    account.saved(state.countsAll() ? 0 : snapshotBytes.getAsLong());
    List<String> peers =
        CurrentMembers.of(parts.options(), parts.core()).stream()
            .filter(member -> !member.isWitness())
            .map(Member::getNodeId)
            .filter(id -> !id.equals(heapLimit.nodeId()))
            .toList();
    if (parts.shared().isHosted()) {
      List<StateBudget> known =
          peers.stream()
              .map(parts.shared().supervision()::stateOf)
              .filter(Objects::nonNull)
              .toList();
      account.withholdFiles(known.size() < peers.size());
      account.peers(known);
    } else if (heapLimit.bytesMax() > 0) {
      follow(peers);
    }
  }

  private void follow(List<String> peers) {
    Limit heap = heapLimit;
    Limit total = new Limit(heap.nodeId(), ownLimits().total());
    boolean allHaveVolumes = total.bytesMax() > 0;
    for (String id : peers) {
      StateBytes limits = metadata.stateLimits(id);
      heap = heap.orLower(new Limit(id, limits.heap()));
      total = total.orLower(new Limit(id, limits.total()));
      allHaveVolumes &= limits.total() > 0;
    }
    account.withholdFiles(!allHaveVolumes);
    budget.limit(heap);
    budget.totalLimit(total);
    stated.keySet().retainAll(peers);
    polledAt.keySet().retainAll(peers);
    polledAt.values().removeIf(at -> lookedAt - at >= POLL_NANOS);
    if (parts.core().leaderId() != null) {
      peers.stream().filter(id -> !polledAt.containsKey(id)).forEach(this::poll);
    }
  }

  private MembershipEntry membership() {
    return parts.core().log().memberships().inForce();
  }

  private StateBytes ownLimits() {
    return parts.shared().isHosted()
        ? budget.limits()
        : budget.limitsFor(heapLimit.bytesMax(), parts.storage().volumeBytes());
  }

  private void poll(String peer) {
    polledAt.put(peer, lookedAt);
    parts
        .peers()
        .decodedStatus(peer, parts.options().getElectionTimeoutMs())
        .onSuccess(status -> record(peer, status))
        .onFailure(silent -> polledAt.remove(peer));
  }

  /** A member that is starting states no limit, so its last ones stay. */
  private void record(String peer, RaftStatus status) {
    ProcessStatus process = status.getProcess();
    if (isCounting && process.getStateBytesMax() >= 0) {
      // 0.0.10 has only the limit of its heap.
      StateBytes limits =
          process.getStateHeapBytesMax() < 0
              ? new StateBytes(process.getStateBytesMax(), 0)
              : new StateBytes(process.getStateHeapBytesMax(), process.getStateTotalBytesMax());
      stated.put(peer, limits);
      metadata.stateLimits(peer, limits).onFailure(parts::storageFailed);
      update();
    }
  }

  /** Returns why a node that is being added cannot hold a state with files, or null. */
  String obstacle(String nodeId) {
    long bytes = account.bytesWithFiles();
    MembershipEntry.Member member = membership().member(nodeId);
    if (bytes == 0 || (member != null && member.arrival() != Arrival.NEW)) {
      return null;
    }
    StateBudget host = parts.shared().supervision().stateOf(nodeId);
    StateBytes limits = host == null ? stated.getOrDefault(nodeId, StateBytes.ZERO) : host.limits();
    if (limits.heap() == 0 || limits.total() >= bytes) {
      return null;
    }
    return limits.total() == 0
        ? format(
            "the state has files, which the storage of %s cannot keep: give it a data directory",
            nodeId)
        : format(
            "the state takes %s, but the volume of %s allows %s: give it 1 GiB plus four times the"
                + " state",
            Words.bytes(bytes), nodeId, Words.bytes(limits.total()));
  }

  void describe(ProcessStatus target) {
    if (state != null) {
      ProcessReports.withState(target, budget, ownLimits());
    }
  }
}
