package io.vertxraft.testkit.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Random runs find injected bugs without a scenario. */
@SuppressWarnings("deprecation")
@Tag("search")
class BugHuntTest {
  private static final long MS = 20_000;
  private static final int SEEDS_MAX = 300;
  private static final BugPlanter PLANTER = new BugPlanter();

  @ParameterizedTest
  @CsvSource({
    "two-votes-in-a-term, 20",
    "vote-not-persisted, 22",
    "term-not-persisted, 1",
    "term-not-raised, 1",
    "heartbeat-commits-unproven-entries, 2",
    "append-commits-unproven-entries, 8",
    "commit-of-earlier-terms, 4",
    "commit-without-quorum, 1",
    "match-index-starts-at-last, 1",
    "leader-counts-before-its-disk, 1",
    "reply-before-durable, 1",
    "repeated-append-confirmed-early, 1",
    "reply-to-the-wrong-proposal, 3",
    "stale-vote-counted, 48",
    "repeated-vote-refused, 8",
    "pre-vote-against-a-live-leader, 1",
    "stale-confirmation-counted, 41",
    "progress-of-an-earlier-reign, 2",
    "snapshot-ahead-of-log-at-start, 27",
    "append-before-snapshot-misplaced, 63",
    "load-not-awaited, 2",
    "log-cut-although-save-failed, 2",
    "log-cut-to-the-newest-snapshot, 2",
    "snapshot-says-a-later-index, 2"
  })
  void oneOfTheFirst300SeedsFindsIt(String name, long knownSeed) {
    assertThat(search(name, knownSeed, SEEDS_MAX, MS)).as(name).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "wiped-voter-counts-itself, 318, I5",
    "bootstrap-without-listening, 216, I16",
    "existing-group-forgotten, 257, I16",
    "existing-group-not-recorded, 684, I16",
    "lease-by-own-timeout, 89, I10",
    "promise-shortened-by-a-restart, 606, I10",
    "foreign-leader-stops-a-member, 3, I17",
    "non-member-obeyed, 3, I17",
    "removed-node-forwards, 3, I17",
    "distant-member-never-promoted, 688, L3",
    "leaving-full-member-awaited-forever, 3, L3",
    "change-accepted-although-writes-stop, 22, L3",
    "learner-removed-before-its-replacement, 207, I18",
    "unknown-id-accepted, 25, I18",
    "restored-group-unbound, 8, I22",
    "readiness-chases-commit-index, 4, L6",
    "figure-eight-taken-for-restore, 3, I24",
    "waiting-reads-forgotten, 4, L6",
    "failed-member-promoted, 8, I25",
    "session-limit-after-the-log, 4, I6"
  })
  void oneOfTheFirst2000SeedsFindsIt(String name, long knownSeed, String rule) {
    assertThat(search(name, knownSeed, 2_000, 0)).map(Finding::rule).contains(rule);
  }

  /**
   * Tries the seeds up to {@code seedsMax}. To save time it begins with one that is known to find
   * the bug, and prints a replacement if a change of the simulator has invalidated that.
   */
  private static Optional<Finding> search(String name, long knownSeed, int seedsMax, long ms) {
    PlantedProduct product = PLANTER.plant(BugBank.find(name));
    for (int i = 0; i < seedsMax; i++) {
      long seed = (knownSeed - 1 + i) % seedsMax + 1;
      Optional<Finding> found = product.simulate(seed, ms);
      if (found.isPresent()) {
        if (seed != knownSeed) {
          System.out.println("replace the known seed of " + name + " with " + seed);
        }
        return found;
      }
    }
    return Optional.empty();
  }

  @Test
  void aHuntThatFindsNothingReportsItAndKeepsWhatTheScenarioFound() {
    BugHunt.Result result = new BugHunt(1, 1, 2).hunt(BugBank.find("repeated-vote-refused"));

    assertThat(result.medianSeeds()).isEqualTo(Integer.MAX_VALUE);
    assertThat(result.rules()).isEmpty();
    assertThat(result.scenario()).map(Finding::rule).contains(Stories.SAME_ANSWER);
  }

  @Test
  void theMedianOfAnEvenNumberOfStartsIsTheLowerOfTheMiddleTwo() {
    PlantedBug bug = BugBank.find("no-check-quorum");
    List<Integer> seeds = List.of(3, 5, 9, Integer.MAX_VALUE);

    assertThat(new BugHunt.Result(bug, Optional.empty(), seeds, Map.of()).medianSeeds())
        .isEqualTo(5);
  }

  @Test
  void theTableHasARowForEachBugAndForEachThatIsPending() throws InterruptedException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);

    new BugHunt(MS, 5, 1).print(out, List.of(BugBank.find("commit-without-quorum")), 1);

    assertThat(bytes.toString(StandardCharsets.UTF_8))
        .containsPattern("\\| commit-without-quorum \\| classic \\| I7 \\| [1-5] \\| I7 x 1 \\|")
        .contains("| applied-index-apart-from-state | #6 | needs R-13 | | |");
  }
}
