package io.vertxraft.runtime.apply;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.runtime.command.AppliedState;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.SnapshotManifest;
import java.util.List;

/** Applies a member's log to its state machine, and reports the state. */
public final class ApplySubsystem {
  private final MemberContext parts;
  private final Applier applier;
  private final AppliedView view;

  public ApplySubsystem(MemberContext parts, StateAtStart start, Applier.Loader loader) {
    this.parts = parts;
    this.applier = new Applier(parts, start, loader);
    this.view = new AppliedView(applier, new SessionOrder());
    // Queries and snapshots run without waking the member.
    parts.alarms().watchEvenIfQuiescent(new StateAlarms(parts)::check);
  }

  public Applier applier() {
    return applier;
  }

  /** Returns what the write path may know of the applied state. */
  public AppliedState view() {
    return view;
  }

  /**
   * Starts the replay.
   *
   * @param snapshot the snapshot to load first, or null
   * @param commitIndex the index up to which the stored log is known to be committed
   */
  public void start(SnapshotManifest snapshot, long commitIndex) {
    if (snapshot != null) {
      applier.restore(snapshot.lastIndex());
    } else {
      applier.askWakeTime();
      applier.commit(commitIndex);
    }
  }

  public void stop() {
    applier.stop();
  }

  /** Returns a future that completes, on any thread, when no state machine call is in flight. */
  public Future<Void> lastCall() {
    Promise<Void> ended = Promise.promise();
    parts
        .stateMachineContext()
        .call(
            () -> {
              Future<?> applied = parts.stateMachine().applied();
              if (applied == null) {
                ended.complete();
              } else {
                applied.onComplete(done -> ended.complete());
              }
            });
    return ended.future();
  }

  /** Adds the state's position, versions, containers and notice to a status. */
  public void describe(RaftStatus target) {
    ObservedState observed = parts.features().observed();
    List<ObservedState.Container> containers = observed.containers();
    if (!containers.isEmpty()) {
      target.setContainers(JsonLists.array(containers, ObservedState.Container::toJson));
    }
    ApplicationVersions versions = applier.sessions().versions();
    target
        .setNotice(observed.notice())
        .setAppliedIndex(applier.appliedIndex())
        .setCommandsApplied(applier.commandsApplied())
        .setRecovering(!applier.isRecovered())
        .setFormatVersion(parts.stateMachine().formatVersion())
        .setEffectiveFormatVersion(versions.effectiveFormat())
        .setEffectiveApplicationVersion(versions.effective());
  }
}
