package io.vertxraft.runtime;

import io.vertxraft.consensus.Effects;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.apply.EntrySkips;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.feed.ChangeFeeds;
import io.vertxraft.runtime.log.LogReader;
import io.vertxraft.runtime.log.LogWriter;
import io.vertxraft.runtime.recovery.MemberMetadata;
import io.vertxraft.runtime.recovery.MemberRecovery;
import io.vertxraft.runtime.snapshot.SnapshotExecutor;

/**
 * Executes the effects that the consensus core has produced in a turn, in one place and in a fixed
 * order. Confined to the node's context.
 */
final class EffectExecutor {
  private final MemberContext parts;
  private final Subsystems systems;
  private final LogWriter logWriter;
  private final LogReader logReader;
  private final Applier applier;
  private final SnapshotExecutor snapshots;
  private final EntrySkips skips;
  private final MemberMetadata metadata;
  private final MemberNotices notices;
  private final ChangeFeeds feeds;

  EffectExecutor(
      MemberContext parts,
      Subsystems systems,
      MemberRecovery.Opened opened,
      MemberNotices notices,
      ChangeFeeds feeds) {
    this.parts = parts;
    this.systems = systems;
    this.logWriter = systems.log().writer();
    this.logReader = systems.log().reader();
    this.applier = systems.applier();
    this.snapshots = systems.snapshots();
    this.skips = opened.state().skips();
    this.metadata = opened.metadata();
    this.notices = notices;
    this.feeds = feeds;
  }

  void execute(Effects effects) {
    // Publish the lease before sending any message that invalidates it.
    systems.reads().publishLease();
    effects.sends().forEach(parts.peers()::send);
    if (effects.discoveredGroup() != 0) {
      metadata.existingGroup(effects.discoveredGroup()).onFailure(parts::storageFailed);
    }
    if (effects.persist() != null) {
      skips.persisted(effects.persist(), parts.core().log());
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
    if (effects.install() != null && systems.serves()) {
      snapshots.install(effects.install());
    }
    if (effects.snapshotWanted()) {
      snapshots.wanted();
    }
    effects.reads().forEach(systems.reads().router()::answered);
    effects.notices().forEach(notices::note);
    notices.turnEnded();
    feeds.turnEnded();
  }
}
