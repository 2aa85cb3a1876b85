package io.vertxraft.tools.verification.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random runs find injected bugs without a scenario. The scenarios of these bugs are played here
 * too, so that each bug is compiled and loaded once. The property {@code tests.quarter} selects a
 * {@link Quarter} of the bugs.
 */
@Tag("search")
class BugHuntTest {
  private static final long MS = 20_000;
  private static final int SEEDS_MAX = 300;
  private static final BugPlanter PLANTER = new BugPlanter();

  /** Each bug with a seed that is known to find it. */
  private static final List<Arguments> SHORT_SEARCHES =
      List.of(
          arguments("two-votes-in-a-term", 56),
          arguments("vote-not-persisted", 22),
          arguments("term-not-persisted", 1),
          arguments("term-not-raised", 1),
          arguments("heartbeat-commits-unproven-entries", 3),
          arguments("append-commits-unproven-entries", 8),
          arguments("commit-of-earlier-terms", 4),
          arguments("commit-without-quorum", 1),
          arguments("match-index-starts-at-last", 1),
          arguments("leader-counts-before-its-disk", 4),
          arguments("reply-before-durable", 1),
          arguments("repeated-append-confirmed-early", 2),
          arguments("reply-to-the-wrong-proposal", 41),
          arguments("stale-vote-counted", 58),
          arguments("repeated-vote-refused", 18),
          arguments("pre-vote-against-a-live-leader", 1),
          arguments("progress-of-an-earlier-reign", 2),
          arguments("snapshot-ahead-of-log-at-start", 27),
          arguments("append-before-snapshot-misplaced", 118),
          arguments("load-not-awaited", 2),
          arguments("log-cut-although-save-failed", 2),
          arguments("log-cut-to-the-newest-snapshot", 2),
          arguments("snapshot-says-a-later-index", 2));

  /** The same, with the rule that the seed violates. */
  private static final List<Arguments> LONG_SEARCHES =
      List.of(
          arguments("wiped-voter-counts-itself", 318, "I5"),
          arguments("bootstrap-by-a-majority", 1259, "I1"),
          arguments("stale-confirmation-counted", 282, "I7"),
          arguments("lease-by-own-timeout", 89, "I10"),
          arguments("promise-shortened-by-a-restart", 606, "I10"),
          arguments("foreign-leader-stops-a-member", 3, "I17"),
          arguments("non-member-obeyed", 3, "I17"),
          arguments("removed-node-forwards", 3, "I17"),
          arguments("distant-member-never-promoted", 688, "L3"),
          arguments("leaving-full-member-awaited-forever", 3, "L3"),
          arguments("change-accepted-although-writes-stop", 22, "L3"),
          arguments("learner-removed-before-its-replacement", 207, "I18"),
          arguments("unknown-id-accepted", 25, "I18"),
          arguments("restored-group-unbound", 8, "I22"),
          arguments("readiness-chases-commit-index", 4, "L6"),
          arguments("figure-eight-taken-for-restore", 3, "I24"),
          arguments("waiting-reads-forgotten", 4, "L6"),
          arguments("failed-member-promoted", 8, "I25"),
          arguments("base-not-compared", 1, "I35"),
          arguments("refusal-before-commit", 2, "I35"),
          arguments("fork-survives-term", 5, "I35"),
          arguments("session-limit-after-the-log", 4, "I6"));

  /** Returns whether this class injects a bug, and therefore also plays its scenario. */
  static boolean injects(PlantedBug bug) {
    return Stream.concat(SHORT_SEARCHES.stream(), LONG_SEARCHES.stream())
        .anyMatch(search -> search.get()[0].equals(bug.name()));
  }

  static List<Arguments> shortSearches() {
    return Quarter.of(SHORT_SEARCHES);
  }

  static List<Arguments> longSearches() {
    return Quarter.of(LONG_SEARCHES);
  }

  @ParameterizedTest
  @MethodSource("shortSearches")
  void oneOfTheFirst300SeedsFindsIt(String name, long knownSeed) {
    assertThat(search(name, knownSeed, SEEDS_MAX, MS)).as(name).isPresent();
  }

  @ParameterizedTest
  @MethodSource("longSearches")
  void oneOfTheFirst2000SeedsFindsIt(String name, long knownSeed, String rule) {
    assertThat(search(name, knownSeed, 2_000, 0)).map(Finding::rule).contains(rule);
  }

  /**
   * Tries the seeds up to {@code seedsMax}. To save time it begins with one that is known to find
   * the bug, and prints a replacement if a change of the simulator has invalidated that.
   */
  private static Optional<Finding> search(String name, long knownSeed, int seedsMax, long ms) {
    PlantedProduct product = PLANTER.plant(BugBank.find(name));
    BugBankTest.requireThatTheScenarioFindsTheBug(product);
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
        .contains(
            "| applied-index-apart-from-state | etcd 13766 | needs built-in durable state | | |");
  }
}
