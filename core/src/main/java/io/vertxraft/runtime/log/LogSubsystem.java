package io.vertxraft.runtime.log;

import io.vertxraft.RaftEventType;
import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.LogView;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.recovery.MemberRecovery;
import io.vertxraft.runtime.snapshot.SnapshotExecutor;

/** Writes and reads a member's log, and limits the space of the log and of the state. */
public final class LogSubsystem {
  private final MemberContext parts;
  private final MemberRecovery.Opened opened;
  private final LogWriter writer;
  private final LogReader reader;
  private final LogRoom room;
  private final StateLimit stateLimit;

  public LogSubsystem(
      MemberContext parts,
      MemberRecovery.Opened opened,
      Applier applier,
      SnapshotExecutor snapshots) {
    this.parts = parts;
    this.opened = opened;
    this.writer = new LogWriter(parts);
    this.reader = new LogReader(parts);
    this.room = new LogRoom(parts, applier, snapshots);
    this.stateLimit = new StateLimit(parts, opened.metadata(), snapshots::newestBytes);
  }

  public LogWriter writer() {
    return writer;
  }

  public LogReader reader() {
    return reader;
  }

  /** Starts watching the storage, and reports the log that it has found. */
  public void start() {
    room.start();
    parts.storage().failureHandler(parts::storageFailed);
    stateLimit.start();
    LogView log = parts.core().log();
    parts
        .events()
        .publish(RaftEventType.STARTED, null, "log " + log.firstIndex() + ".." + log.lastIndex());
    if (parts.core().eligibility().isDamaged()) {
      parts.events().publish(RaftEventType.DAMAGE_FOUND, null, opened.log().health().detail());
    }
  }

  /** Call when the core's timer has fired. */
  public void timerFired() {
    stateLimit.look();
  }

  public void turnEnded() {
    room.turnEnded();
    stateLimit.turnEnded();
  }

  /** Returns why a node that is being added cannot hold the state, or null. */
  public String obstacle(String nodeId) {
    return stateLimit.obstacle(nodeId);
  }

  public void stop() {
    writer.stop();
    reader.stop();
    stateLimit.stop();
  }

  /** Adds the log's condition and the state's size to a status that has its process. */
  public void describe(RaftStatus target) {
    stateLimit.describe(target.getProcess());
    target
        .setDamage(parts.core().eligibility().isDamaged() ? opened.log().health().detail() : null)
        .setStorageShortage(room.shortage())
        .setWitness(room.describe())
        .setWritesInFlight(writer.writesInFlight());
  }
}
