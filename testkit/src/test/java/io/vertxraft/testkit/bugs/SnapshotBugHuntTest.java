package io.vertxraft.testkit.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random runs find injected snapshot bugs. Separate from {@link BugHuntTest} to run beside it. */
@SuppressWarnings("deprecation")
@Tag("search")
class SnapshotBugHuntTest {
  private static final long MS = 20_000;
  private static final int SEEDS_MAX = 300;
  private static final int STARTS_MAX = 3;
  private static final int STARTS = Integer.getInteger("hunt.starts", 1);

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
    int seeds = medianSeeds(name, STARTS);
    if (seeds > SEEDS_MAX && STARTS < STARTS_MAX) {
      // One range of seeds can miss a bug by chance; the median of three ranges must not.
      seeds = medianSeeds(name, STARTS_MAX);
    }

    assertThat(seeds).as(name).isLessThanOrEqualTo(SEEDS_MAX);
  }

  private static int medianSeeds(String bug, int starts) {
    return new BugHunt(MS, SEEDS_MAX, starts).hunt(BugBank.find(bug)).medianSeeds();
  }
}
