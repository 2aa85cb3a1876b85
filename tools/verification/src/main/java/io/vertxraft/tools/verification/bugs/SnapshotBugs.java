package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.consensus;
import static io.vertxraft.tools.verification.bugs.SourceEdits.runtime;

import io.vertxraft.testkit.run.Profile;
import java.util.List;
import java.util.stream.Stream;

/** Bugs in the metadata, log compaction and installation of snapshots. */
final class SnapshotBugs {
  private static final PlantedBug OLD_SNAPSHOT_TRUNCATES_LOG =
      new PlantedBug(
          "old-snapshot-truncates-log",
          "camunda 6092",
          "A snapshot replaces newer entries that arrived while it was being fetched.",
          List.of(
              consensus(
                  "Snapshots",
                  "if (lastIndex <= state.commitIndex() || state.isLeader()) {",
                  "if (state.isLeader()) {"),
              consensus(
                  "Snapshots",
                  "if (log.contains(lastIndex) && log.matches(lastIndex, lastTerm, lineage.idAt(lastIndex))) {",
                  "if (log.lastIndex() == lastIndex && log.lastTerm() == lastTerm) {")),
          SnapshotStories::aDownloadIsOvertakenByEntries,
          Stories.SELF);

  private static final PlantedBug CONFLICT_AT_SNAPSHOT_INDEX_KEPT =
      new PlantedBug(
          "conflict-at-snapshot-index-kept",
          "hashicorp/raft 697",
          "A log is kept although its entry at the snapshot's last index conflicts with"
              + " the snapshot.",
          List.of(
              consensus(
                  "Snapshots",
                  "if (log.contains(lastIndex) && log.matches(lastIndex, lastTerm, lineage.idAt(lastIndex))) {",
                  "if (log.contains(lastIndex)) {")),
          SnapshotStories::anOldLeaderWithEntriesOfItsOwnGetsASnapshot,
          "I7");

  private static final PlantedBug CONFLICT_KEPT_AFTER_A_CRASH =
      new PlantedBug(
          "conflict-kept-after-a-crash",
          "hashicorp/raft 697",
          "A crash before the log is replaced leaves a log that contradicts the snapshot.",
          List.of(
              runtime(
                  "recovery.MemberRecovery",
                  "index <= log.lastIndex() && log.termAt(index) == manifest.lastTerm();",
                  "index <= log.lastIndex();")),
          SnapshotStories::anOldLeaderCrashesBeforeItsLogIsReplaced,
          "I7");

  private static final PlantedBug SNAPSHOT_INSTALLED_WHILE_APPLYING =
      new PlantedBug(
          "snapshot-installed-while-applying",
          "NuRaft 407",
          "A snapshot is loaded while the state machine is still applying an earlier batch.",
          List.of(
              runtime(
                  "apply.Applier",
                  "if (activity == Activity.READING) {",
                  "if (activity != Activity.IDLE) {")),
          SnapshotStories::aBatchIsBeingAppliedWhenASnapshotIsThere,
          "I6");

  private static final PlantedBug READ_BEFORE_APPLIED_AFTER_A_SNAPSHOT =
      new PlantedBug(
          "read-before-applied-after-a-snapshot",
          "NuRaft 407",
          "Entries read from disk are applied although a snapshot was installed during"
              + " the read.",
          List.of(runtime("apply.Applier", "      readEpoch++;\n", "")),
          SnapshotStories::entriesAreBeingReadWhenASnapshotIsThere,
          Stories.SELF);

  private static final PlantedBug SNAPSHOT_AHEAD_OF_LOG_AT_START =
      new PlantedBug(
          "snapshot-ahead-of-log-at-start",
          "canonical/raft 199",
          "A member whose snapshot is ahead of its log after a crash does not start.",
          List.of(
              runtime(
                  "recovery.MemberRecovery",
                  "fitLog(manifest, !continues)",
                  "fitLog(manifest, false)")),
          SnapshotStories::aMemberCrashesBeforeItsLogIsReplaced,
          "I7");

  private static final PlantedBug APPEND_BEFORE_SNAPSHOT_MISPLACED =
      new PlantedBug(
          "append-before-snapshot-misplaced",
          "redisraft",
          "AppendEntries that begins before the log is taken for the beginning of a new one.",
          List.of(
              consensus(
                  "Follower",
                  "state.reached(Mark.APPEND_BELOW_LOG);",
                  "log.restartAfter(prev, log.lineage().upTo(prev), log.memberships().inForce());")),
          SnapshotStories::anAppendFromBeforeTheLogComesLate,
          Stories.SELF);

  private static final PlantedBug SNAPSHOT_DOES_NOT_RAISE_TERM =
      new PlantedBug(
          "snapshot-does-not-raise-term",
          "redisraft",
          "A member that receives a snapshot of a later term does not adopt that term.",
          List.of(
              consensus("Snapshots", "if (snapshotTerm > state.term()) {", "if (lastIndex < 0) {")),
          SnapshotStories::aSnapshotOfALaterTermComes,
          Stories.SELF);

  private static final PlantedBug LOAD_NOT_AWAITED =
      new PlantedBug(
          "load-not-awaited",
          "redisraft",
          "Entries after a snapshot are applied while the state machine is still loading it.",
          List.of(
              runtime(
                  "apply.Applier",
                  ".onComplete(done -> loaded(index, done.result(), done.cause()));",
                  ";\n    scheduler.execute(() -> loaded(index, sessions, null));")),
          SnapshotStories::entriesComeWhileASnapshotIsLoaded,
          "I6");

  private static final PlantedBug LOG_CUT_ALTHOUGH_SAVE_FAILED =
      new PlantedBug(
          "log-cut-although-save-failed",
          "braft 461",
          "The log is compacted up to a snapshot that failed to save.",
          List.of(
              runtime(
                  "snapshot.SnapshotExecutor",
                  "  public void failed(SnapshotSave ended, Throwable cause) {\n",
                  """
                    public void failed(SnapshotSave ended, Throwable cause) {
                      long cutTo = Math.min(ended.lastIndex(), parts.core().log().durableIndex()) + 1;
                      parts.host().step(raft -> raft.snapshots().compact(cutTo));
                  """)),
          SnapshotStories::threeSavesFail,
          "R-23");

  private static final PlantedBug LOG_CUT_TO_THE_NEWEST_SNAPSHOT =
      new PlantedBug(
          "log-cut-to-the-newest-snapshot",
          "classic",
          "The log is compacted up to the latest snapshot, which leaves no fallback.",
          List.of(
              runtime(
                  "snapshot.LogCompactor", "catalog.oldestKeptIndex();", "catalog.newestIndex();")),
          SnapshotStories::aSecondSnapshotIsTaken,
          "R-23");

  private static final PlantedBug INSTALL_BEGINS_ANEW =
      new PlantedBug(
          "install-begins-anew",
          "braft 258",
          "A leader removes the entries that follow a snapshot which a member is fetching.",
          List.of(
              runtime(
                  "snapshot.LogCompactor",
                  "needed = Math.min(needed, parts.core().snapshots().retainForInstalls(now));",
                  "")),
          SnapshotStories::writesGoOnFasterThanAnInstall,
          "R-28");

  private static final PlantedBug INSTALL_IS_TOO_OLD_AT_ITS_END =
      new PlantedBug(
          "install-is-too-old-at-its-end",
          "braft 258",
          "A member loads a snapshot though the leader no longer has the entries that follow it.",
          List.of(
              runtime(
                  "snapshot.LogCompactor",
                  "needed = Math.min(needed, parts.core().snapshots().retainForInstalls(now));",
                  ""),
              runtime(
                  "snapshot.SnapshotDownload",
                  "if (!same || (manifest != null && manifest.lastIndex() < offer.minIndex())) {",
                  "if (!same) {")),
          SnapshotStories::writesGoOnFasterThanAnInstall,
          "R-28");

  private static final PlantedBug INSTALL_WITHOUT_VERIFICATION =
      new PlantedBug(
          "install-without-verification",
          "classic",
          "A snapshot counts as installed although the storage rejected it, for example"
              + " as corrupt.",
          List.of(
              runtime(
                  "snapshot.DownloadWriter",
                  "if (done.succeeded()) {\n                appended.run();",
                  """
                  if (done.succeeded()
                      || done.cause() instanceof io.vertxraft.spi.StorageException) {
                    appended.run();
                  """),
              runtime(
                  "snapshot.DownloadWriter",
                  "      catalog.notPublished(manifest.lastIndex());\n",
                  """
                        if (!over) {
                          end();
                          listener.published(manifest);
                          return;
                        }
                        catalog.notPublished(manifest.lastIndex());
                  """)),
          SnapshotStories::aSnapshotIsDamagedWhileItIsFetched,
          "R-16");

  private static final PlantedBug SNAPSHOT_SAYS_A_LATER_INDEX =
      new PlantedBug(
          "snapshot-says-a-later-index",
          "classic",
          "A snapshot claims to end at the commit index, which is not yet fully applied.",
          List.of(
              runtime(
                  "snapshot.SnapshotSave",
                  "    sum = applier.sizes().total();\n",
                  """
                      index = parts.core().commitIndex();
                      sum = applier.sizes().total();
                  """)),
          SnapshotStories::aSnapshotIsTakenWhileEntriesWaitToBeApplied,
          "I13");

  private SnapshotBugs() {}

  static List<PlantedBug> all() {
    return Stream.of(
            OLD_SNAPSHOT_TRUNCATES_LOG,
            CONFLICT_AT_SNAPSHOT_INDEX_KEPT,
            CONFLICT_KEPT_AFTER_A_CRASH,
            SNAPSHOT_INSTALLED_WHILE_APPLYING,
            READ_BEFORE_APPLIED_AFTER_A_SNAPSHOT,
            SNAPSHOT_AHEAD_OF_LOG_AT_START,
            APPEND_BEFORE_SNAPSHOT_MISPLACED,
            SNAPSHOT_DOES_NOT_RAISE_TERM,
            LOAD_NOT_AWAITED,
            LOG_CUT_ALTHOUGH_SAVE_FAILED,
            LOG_CUT_TO_THE_NEWEST_SNAPSHOT,
            INSTALL_BEGINS_ANEW,
            INSTALL_IS_TOO_OLD_AT_ITS_END,
            INSTALL_WITHOUT_VERIFICATION,
            SNAPSHOT_SAYS_A_LATER_INDEX)
        .map(bug -> bug.among(Profile.SNAPSHOTS))
        .toList();
  }
}
