package io.vertxraft.runtime;

import io.vertxraft.consensus.Effects;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.feed.ChangeFeeds;
import io.vertxraft.runtime.log.LogSubsystem;
import io.vertxraft.runtime.recovery.MemberRecovery;
import io.vertxraft.runtime.snapshot.SnapshotExecutor;

/**
 * Executes the effects that the consensus core has produced in a turn, in one place and in a fixed
 * order. Confined to the node's context.
 */
record EffectExecutor(
    MemberContext parts,
    Subsystems systems,
    MemberRecovery.Opened opened,
    MemberNotices notices,
    ChangeFeeds feeds) {

  void execute(Effects effects) {
    LogSubsystem log = systems.log();
    Applier applier = systems.applier();
    SnapshotExecutor snapshots = systems.snapshots();
    // Publish the lease before sending any message that invalidates it.
    systems.reads().publishLease();
    effects.sends().forEach(parts.peers()::send);
    if (effects.discoveredGroup() != 0) {
      opened.metadata().existingGroup(effects.discoveredGroup()).onFailure(parts::storageFailed);
    }
    if (effects.persist() != null) {
      opened.state().skips().persisted(effects.persist(), parts.core().log());
      log.writer().persist(effects.persist());
    }
    log.writer().turnEnded();
    if (effects.compactTo() > 0) {
      log.reader().compact(effects.compactTo());
    }
    effects.loads().forEach(log.reader()::load);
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
