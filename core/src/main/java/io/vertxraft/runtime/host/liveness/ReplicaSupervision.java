package io.vertxraft.runtime.host.liveness;

import io.vertxraft.Member;
import io.vertxraft.consensus.DiskReserve;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.consensus.WakeCause;
import io.vertxraft.impl.state.StateBudget;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.hosting.ReplicaView;
import io.vertxraft.runtime.hosting.Supervision;
import io.vertxraft.runtime.meters.PauseMeter;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.function.Consumer;

/** The host's side of one node's {@link Supervision}. Confined to the node's event loop. */
public final class ReplicaSupervision implements Supervision {
  private final String groupId;
  private final ReplicaLoop loop;
  private final HostLiveness liveness;
  private final RaftScheduler host;
  private final Consumer<ReplicaView> views;
  private ReplicaView last = ReplicaView.STARTING;
  private Supervised member;

  /** Creates the supervision; {@code views} is called on the context {@code host}. */
  public ReplicaSupervision(
      String groupId,
      ReplicaLoop loop,
      HostLiveness liveness,
      RaftScheduler host,
      Consumer<ReplicaView> views) {
    this.groupId = groupId;
    this.loop = loop;
    this.liveness = liveness;
    this.host = host;
    this.views = views;
  }

  /** Thread-safe. */
  String groupId() {
    return groupId;
  }

  /** Wakes the replica, because its peer disagrees about its leader. Thread-safe. */
  void mismatched() {
    loop.scheduler()
        .execute(
            () -> {
              if (member != null) {
                loop.wakeUps().add(member, true);
              }
            });
  }

  @Override
  public NodeLiveness liveness() {
    return liveness;
  }

  @Override
  public DiskReserve reserve() {
    return new DiskReserve(liveness.catalog()::reserveBytes, groupId.equals(Roster.REGISTRY));
  }

  @Override
  public StateBudget stateOf(String nodeId) {
    return liveness.stateOf(nodeId);
  }

  @Override
  public Member located(Member listed) {
    return liveness.nodes().located(listed);
  }

  @Override
  public long relocations() {
    return liveness.nodes().relocations();
  }

  @Override
  public void named(Member added) {
    liveness.nodes().allow(added);
  }

  @Override
  public long quiesceAfterNanos() {
    return liveness.quiesceAfterNanos();
  }

  @Override
  public void attach(Supervised next) {
    loop.remove(member);
    member = next;
    if (next != null) {
      loop.add(next);
    }
  }

  @Override
  public void publish(ReplicaView view) {
    ReplicaView before = last;
    last = view;
    if (view.quiescent()) {
      loop.wakeUps().settled(member);
    }
    host.execute(
        () -> {
          liveness.digests().viewChanged(this, before, view);
          views.accept(view);
        });
  }

  @Override
  public void woke(WakeCause cause) {
    if (!groupId.equals(Roster.REGISTRY)) {
      liveness.woke(cause);
    }
  }

  @Override
  public long graceNanos(long now) {
    return loop.graceNanos(now);
  }

  @Override
  public long runningNanos(long now) {
    return loop.runningNanos(now);
  }

  @Override
  public long pollNanos(long usualNanos) {
    return loop.pollNanos(usualNanos);
  }

  @Override
  public Iterable<PauseMeter.Pause> pauses(long now) {
    return loop.pauses().recent(now);
  }

  @Override
  public List<PauseMeter.Pause> noticedPauses(long now) {
    return loop.pauses().noticed(now);
  }

  @Override
  public boolean takeCampaignSlot(boolean isUrgent) {
    return loop.campaigns().take(member, isUrgent);
  }

  @Override
  public void releaseCampaignSlot() {
    loop.campaigns().release(member);
  }
}
