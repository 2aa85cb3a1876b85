package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftEventType;
import io.vertxraft.SnapshotActivity;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotResult;
import io.vertxraft.SnapshotStatus;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.SnapshotManifest;
import java.util.concurrent.TimeUnit;

/** Reports a member's snapshot activity as results, events, log messages and status. */
final class SnapshotReport {
  private static final System.Logger LOG = Logs.of(SnapshotExecutor.class);

  private final MemberContext parts;
  private final Applier applier;
  private final SnapshotCatalog catalog;
  private long saved;
  private String lastFailure;

  SnapshotReport(MemberContext parts, Applier applier, SnapshotCatalog catalog) {
    this.parts = parts;
    this.applier = applier;
    this.catalog = catalog;
  }

  void publish(RaftEventType type, String peer, String cause) {
    parts.events().publish(type, peer, cause);
  }

  /**
   * Reports a failure. Only the first of consecutive failures is logged as a warning; every one is
   * published as an event and shown in the status.
   */
  void failed(String peer, String what) {
    System.Logger.Level level =
        lastFailure == null ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG;
    lastFailure = what;
    LOG.log(
        level,
        () ->
            format(
                "group '%s' on node '%s': %s",
                parts.options().getGroupId(), parts.options().getNodeId(), what));
    publish(RaftEventType.SNAPSHOT_FAILED, peer, what);
  }

  /** Reports a saved snapshot, and returns the result for the requester. */
  SnapshotResult saved(SnapshotSave ended, SnapshotManifest manifest) {
    saved++;
    lastFailure = null;
    long millis = TimeUnit.NANOSECONDS.toMillis(parts.scheduler().nanoTime() - ended.startedAt());
    publish(
        RaftEventType.SNAPSHOT_SAVED,
        null,
        format(
            "index %d, %d bytes in %d files, in %d ms: %s",
            manifest.lastIndex(), manifest.bytes(), manifest.files().size(), millis, ended.why()));
    return describe(new SnapshotResult().setDurationMs(millis), manifest);
  }

  /** Reports that a downloaded snapshot is loaded. */
  void installed(long index) {
    lastFailure = null;
    publish(RaftEventType.SNAPSHOT_INSTALLED, parts.core().leaderId(), "index " + index);
  }

  /** Returns the result for a skipped snapshot. */
  SnapshotResult skipped(SnapshotOutcome outcome, String detail) {
    SnapshotResult result = new SnapshotResult().setOutcome(outcome).setDetail(detail);
    SnapshotManifest newest = catalog.newest();
    return newest == null ? result : describe(result, newest);
  }

  private static SnapshotResult describe(SnapshotResult result, SnapshotManifest manifest) {
    return result
        .setLastIndex(manifest.lastIndex())
        .setLastTerm(manifest.lastTerm())
        .setBytes(manifest.bytes());
  }

  /** Returns the status of the stored snapshots and the counters, without the current activity. */
  SnapshotStatus describe(SnapshotInstaller installer, SnapshotServer server) {
    SnapshotStatus status =
        new SnapshotStatus()
            .setKept(catalog.readable().stream().map(SnapshotManifest::lastIndex).toList())
            .setSaved(saved)
            .setLogBytes(
                applier.sizes().between(parts.core().log().firstIndex(), applier.appliedIndex()))
            .setInstalled(installer.installed())
            .setSentBytes(server == null ? 0 : server.sentBytes())
            .setReceivedBytes(installer.receivedBytes())
            .setLastFailure(lastFailure);
    SnapshotManifest newest = catalog.newest();
    if (newest != null) {
      status
          .setLastIndex(newest.lastIndex())
          .setLastTerm(newest.lastTerm())
          .setBytes(newest.bytes())
          .setSavedAtMs(newest.savedAtMs());
    }
    return status;
  }

  /** Adds the current activity and its duration to a status. */
  static SnapshotStatus underWay(
      SnapshotStatus status, SnapshotActivity activity, long index, long nanos) {
    return status
        .setActivity(activity)
        .setActivityIndex(index)
        .setActivityAgeMs(TimeUnit.NANOSECONDS.toMillis(nanos));
  }
}
