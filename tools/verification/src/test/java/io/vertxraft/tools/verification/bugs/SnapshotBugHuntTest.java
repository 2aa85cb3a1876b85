package io.vertxraft.tools.verification.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random runs find injected snapshot bugs from most starting seeds, not only from a lucky one. */
@EnabledIfSystemProperty(named = "hunt.starts", matches = "\\d+")
@Tag("search")
class SnapshotBugHuntTest {
  private static final long MS = 20_000;
  private static final int SEEDS_MAX = 300;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "snapshot-ahead-of-log-at-start",
        "append-before-snapshot-misplaced",
        "load-not-awaited",
        "log-cut-although-save-failed",
        "log-cut-to-the-newest-snapshot",
        "snapshot-says-a-later-index"
      })
  void fewRandomRunsWithSnapshotsFindIt(String name) {
    BugHunt hunt = new BugHunt(MS, SEEDS_MAX, Integer.getInteger("hunt.starts"));

    assertThat(hunt.hunt(BugBank.find(name)).medianSeeds()).as(name).isLessThanOrEqualTo(SEEDS_MAX);
  }
}
