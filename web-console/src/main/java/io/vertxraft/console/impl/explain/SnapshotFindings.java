package io.vertxraft.console.impl.explain;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotActivity;
import io.vertxraft.SnapshotStatus;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.Sentence;
import io.vertxraft.console.Sentence.Severity;
import io.vertxraft.impl.text.Words;
import java.util.List;
import java.util.Locale;

/** Findings on snapshots that are loading, failing or overdue. */
final class SnapshotFindings {
  /** The log growth since the newest snapshot below which no snapshot is overdue. */
  static final long ENTRIES_SINCE_MIN = 200_000;

  /** A snapshot of this age is overdue if the log has grown. */
  static final long AGE_MS_MIN = 2 * 3_600_000;

  private final List<Sentence> sentences;

  SnapshotFindings(List<Sentence> sentences) {
    this.sentences = sentences;
  }

  /** Returns whether the state machine is loading a snapshot. */
  static boolean isLoading(RaftStatus status) {
    return status.getSnapshots().getActivity() == SnapshotActivity.LOADING;
  }

  /** Formats progress as {@code 43 % of 1.0 GiB}, or {@code 12 MiB} if the total is unknown. */
  static String progress(long bytesDone, long bytesTotal) {
    return bytesTotal <= 0
        ? Words.bytes(bytesDone)
        : format(
            "%d %% of %s", Math.min(100, 100 * bytesDone / bytesTotal), Words.bytes(bytesTotal));
  }

  /** Adds the findings for a running member. */
  void ofMember(MemberReport member) {
    RaftStatus status = member.status();
    SnapshotStatus snapshots = status.getSnapshots();
    if (isLoading(status)) {
      loading(member, snapshots);
    }
    long newest = Math.max(snapshots.getLastIndex(), status.getFirstIndex() - 1);
    long entries = Math.max(0, status.getLastIndex() - newest);
    if (snapshots.getLastFailure() != null) {
      add(
          Severity.WARNING,
          format(
              "The last snapshot of %s failed, so its log is growing: %s since its"
                  + " newest snapshot",
              member.nodeId(), Words.count(entries, "entry", "entries")),
          member,
          Words.plain(snapshots.getLastFailure()));
    } else if (entries >= ENTRIES_SINCE_MIN && snapshots.getActivity() == SnapshotActivity.IDLE) {
      grows(member, snapshots, entries);
    }
  }

  private void loading(MemberReport member, SnapshotStatus snapshots) {
    String what =
        "the snapshot at index " + String.format(Locale.ROOT, "%,d", snapshots.getActivityIndex());
    String id = member.nodeId();
    add(
        Severity.WARNING,
        member.status().isRecovering()
            ? format("%s refuses reads until its state machine has loaded %s", id, what)
            : format(
                "The state machine of %s is loading %s and applies nothing until then", id, what),
        member,
        (snapshots.getBytesTotal() == 0
                ? ""
                : progress(snapshots.getBytesDone(), snapshots.getBytesTotal()) + " ")
            + "for "
            + Words.duration(snapshots.getActivityAgeMs()));
  }

  private void grows(MemberReport member, SnapshotStatus snapshots, long entries) {
    String log = Words.count(entries, "entry", "entries");
    long ageMs = member.status().getTimeMs() - snapshots.getSavedAtMs();
    if (snapshots.getLastIndex() == 0) {
      add(
          Severity.INFO,
          format(
              "%s has no snapshot: its log is growing, and a restart replays all of it",
              member.nodeId()),
          member,
          log + " in its log");
    } else if (ageMs >= AGE_MS_MIN) {
      add(
          Severity.WARNING,
          format(
              "The newest snapshot of %s is %s old, and its log has grown by %s since",
              member.nodeId(), Words.duration(ageMs), log),
          member,
          format(
              "snapshot up to index %d, last index %d",
              snapshots.getLastIndex(), member.status().getLastIndex()));
    }
  }

  private void add(Severity severity, String text, MemberReport source, String fact) {
    sentences.add(Sentence.of(severity, text, Explainer.fact(source, fact)));
  }
}
