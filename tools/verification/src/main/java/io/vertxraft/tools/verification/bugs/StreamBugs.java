package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.runtime;

import io.vertxraft.testkit.run.Profile;
import java.util.List;
import java.util.stream.Stream;

/** Bugs of snapshot streams that affect state machines which use back-pressure. */
final class StreamBugs {
  private static final PlantedBug END_TOLD_WHILE_PAUSED =
      new PlantedBug(
          "end-told-while-paused",
          "classic",
          "A reader that pauses at the last chunk of a file receives the end event"
              + " immediately.",
          List.of(
              runtime("calls.ReadStreamHandlers", "ended && demand.get() > 0", "ended"),
              runtime(
                  "snapshot.StoredReader",
                  "if (over || !handlers.isOpen()) {",
                  """
                  if (!over && held == null && file.isAtEnd()) {
                        over = true;
                        handlers.end();
                      }
                      if (over || !handlers.isOpen()) {""")),
          StreamBugs::aMemberStartsFromItsSnapshot,
          Stories.SELF);

  private static final PlantedBug DRAINED_AFTER_THE_END =
      new PlantedBug(
          "drained-after-the-end",
          "classic",
          "The drain handler of an earlier wait is called when the file has ended.",
          List.of(
              runtime(
                  "snapshot.DraftWriter",
                  "if (!ended && (failure != null || waiting <= queueMax / 2)) {",
                  "if (failure != null || waiting <= queueMax / 2) {")),
          StreamBugs::aMemberSavesAgainAndAgain,
          Stories.SELF);

  private StreamBugs() {}

  static List<PlantedBug> all() {
    return Stream.of(END_TOLD_WHILE_PAUSED, DRAINED_AFTER_THE_END)
        .map(bug -> bug.among(Profile.SNAPSHOTS))
        .toList();
  }

  /** Its state machine waits whenever the queue of a file is full. */
  private static void aMemberSavesAgainAndAgain() {
    SnapshotStage stage = SnapshotStage.ledBy("n1");
    for (int i = 0; i < 10; i++) {
      stage.put(stage.n1, 20);
      stage.snapshot(stage.n1);
    }
  }

  /** Its state machine reads slowly, chunk by chunk. */
  private static void aMemberStartsFromItsSnapshot() {
    SnapshotStage stage = SnapshotStage.ledBy("n1");
    stage.cutLogOf(stage.n3);
    stage.crashAndRestart();
    stage.converge();
  }
}
