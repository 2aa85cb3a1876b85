package io.vertxraft.runtime;

import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.LeaseState;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.apply.ChangeFeeds;
import io.vertxraft.runtime.apply.EntrySkips;
import io.vertxraft.runtime.apply.ReadRouter;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.PeerCalls;
import io.vertxraft.runtime.snapshot.SnapshotExecutor;
import io.vertxraft.spi.RaftScheduler;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Executes the effects that the consensus core has produced in a turn, in one place and in a fixed
 * order. Confined to the node's context.
 */
final class EffectExecutor {
  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final LogWriter logWriter;
  private final LogReader logReader;
  private final EntrySkips skips;
  private final Applier applier;
  private final SnapshotExecutor snapshots;
  private final MemberNotices notices;
  private final ChangeFeeds feeds;
  private final BooleanSupplier serves;
  private final LongConsumer discovered;
  private final PeerCalls peers;
  private final ReadRouter readRouter;
  private volatile LeaseState lease;

  /**
   * Creates the executor of one member.
   *
   * @param serves whether the state machine is operational
   * @param discovered records {@link Effects#discoveredGroup()}
   */
  EffectExecutor(
      MemberContext parts,
      LogWriter logWriter,
      LogReader logReader,
      EntrySkips skips,
      Applier applier,
      ReadRouter readRouter,
      SnapshotExecutor snapshots,
      MemberNotices notices,
      ChangeFeeds feeds,
      BooleanSupplier serves,
      LongConsumer discovered) {
    this.scheduler = parts.scheduler();
    this.core = parts.core();
    this.logWriter = logWriter;
    this.logReader = logReader;
    this.skips = skips;
    this.applier = applier;
    this.readRouter = readRouter;
    this.peers = parts.peers();
    this.snapshots = snapshots;
    this.notices = notices;
    this.feeds = feeds;
    this.serves = serves;
    this.discovered = discovered;
    this.lease = core.leadership().lease(scheduler.nanoTime());
  }

  /** Returns the lease state at the end of the last turn; may be called on any thread. */
  LeaseState lease() {
    return lease;
  }

  /** Expires the lease, because the member has stopped. */
  void stop() {
    lease = new LeaseState(LeaseState.Kind.EXPIRED, core.term(), 0);
  }

  private void send(Effects.Outbound outbound) {
    peers.send(outbound.to(), outbound.message());
  }

  void execute(Effects effects) {
    // Publish the lease before sending any message that invalidates it.
    lease = core.leadership().lease(scheduler.nanoTime());
    readRouter.publish(lease);
    effects.sends().forEach(this::send);
    if (effects.discoveredGroup() != 0) {
      discovered.accept(effects.discoveredGroup());
    }
    if (effects.persist() != null) {
      skips.persisted(effects.persist(), core.log());
      logWriter.persist(effects.persist());
    }
    logWriter.turnEnded();
    if (effects.compactTo() > 0) {
      logReader.compact(effects.compactTo());
    }
    effects.loads().forEach(logReader::load);
    if (effects.restoreIndex() > 0) {
      applier.restore(effects.restoreIndex());
    }
    if (effects.commitIndex() > 0) {
      applier.commit(effects.commitIndex());
    }
    applier.turnEnded();
    snapshots.turnEnded();
    if (effects.install() != null && serves.getAsBoolean()) {
      snapshots.install(effects.install());
    }
    if (effects.snapshotWanted()) {
      snapshots.wanted();
    }
    effects.reads().forEach(readRouter::answered);
    effects.notices().forEach(notices::note);
    notices.turnEnded(serves);
    feeds.turnEnded();
  }
}
