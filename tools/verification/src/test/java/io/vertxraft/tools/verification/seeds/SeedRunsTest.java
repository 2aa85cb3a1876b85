package io.vertxraft.tools.verification.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.tools.verification.seeds.SeedRuns.Failure;
import io.vertxraft.tools.verification.seeds.Subject.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedRunsTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  @TempDir private Path directory;

  private static Subject subject(String name, int share, LongFunction<Outcome> simulator) {
    return new Subject(
        name,
        "--profile " + name,
        share,
        simulator,
        reached -> Stream.of("COMMON", "RARE").filter(mark -> !reached.contains(mark)).toList());
  }

  /** Returns a subject in which higher seeds are cheaper, and one seed reaches the rare mark. */
  private static Subject rareAt(long rareSeed) {
    return subject(
        "disk",
        1,
        seed -> new Outcome(Set.of(seed == rareSeed ? "RARE" : "COMMON"), 1_000 - seed, null));
  }

  private SeedRuns runsOf(Subject... subjects) throws IOException {
    return new SeedRuns(
        List.of(subjects), directory, new PrintStream(printed, true, StandardCharsets.UTF_8));
  }

  private void recorded(String text) throws IOException {
    Files.writeString(directory.resolve("seeds.txt"), text);
  }

  private List<String> recorded() throws IOException {
    return Files.readAllLines(directory.resolve("seeds.txt")).stream().skip(1).toList();
  }

  @Test
  void aRecordingKeepsTheCheapestSeedOfEachMarkAndThenSpareOnes() throws Exception {
    try (SeedRuns runs = runsOf(rareAt(40))) {
      runs.record(100);
    }

    assertThat(recorded()).containsExactly("disk 40 39 38 37");
  }

  @Test
  void spareSeedsCountOnlyWhileAMarkIsMissing() throws Exception {
    recorded("disk 40 39 38 37\n");

    try (SeedRuns same = runsOf(rareAt(40));
        SeedRuns changed = runsOf(rareAt(38))) {
      same.replaySeeds();
      changed.replaySeeds();
    }

    assertThat(printed.toString(StandardCharsets.UTF_8))
        .containsSubsequence("disk: 2 of 4 recorded seeds", "disk: 3 of 4 recorded seeds");
  }

  @Test
  void aMissedMarkNamesTheCommandThatRecordsNewSeeds() throws Exception {
    recorded("clock 5\ndisk 40 39\n");

    try (SeedRuns runs = runsOf(rareAt(42))) {
      assertThatThrownBy(runs::replaySeeds)
          .isInstanceOf(Failure.class)
          .hasMessageContainingAll("disk", "[RARE]", ".ci/simulate --record");
      runs.record(2);
      runs.replaySeeds();
    }

    assertThat(recorded()).containsExactly("clock 5", "disk 42 41 40 39");
  }

  @Test
  void aSearchEndsAtItsLimitAndKeepsTheFile() throws Exception {
    recorded("# header\ndisk 3\n");

    try (SeedRuns runs = runsOf(rareAt(40))) {
      assertThatThrownBy(() -> runs.record(10)).hasMessageContainingAll("11 seeds", "[RARE]");
    }

    assertThat(recorded()).containsExactly("disk 3");
  }

  @Test
  void theFirstViolationAmongTheNewSeedsNamesItsReplay() throws Exception {
    Subject broken =
        subject("clock", 1, seed -> new Outcome(Set.of(), 1, seed > 103 ? "I1" : null));

    try (SeedRuns runs = runsOf(subject("disk", 2, rareAt(0).simulator()), broken)) {
      assertThatThrownBy(() -> runs.runNewSeeds(100, () -> false))
          .hasMessageStartingWith("I1")
          .hasMessageEndingWith("raft-sim.jar --profile clock --seed 105");
    }
  }

  @Test
  void newSeedsEndWhenTheTimeIsOver() throws Exception {
    int[] checks = {0};

    try (SeedRuns runs = runsOf(rareAt(0))) {
      runs.runNewSeeds(100, () -> checks[0]++ == 5);
    }

    assertThat(printed.toString(StandardCharsets.UTF_8)).contains(" 5 new seeds from 100");
  }

  @Test
  void anExceptionInARunNamesItsReplay() throws Exception {
    Path plan = Files.createDirectory(directory.resolve("plans")).resolve("odd.json");
    Files.writeString(plan, "not a plan");

    try (SeedRuns runs = runsOf()) {
      assertThatThrownBy(runs::replayPlans).hasMessageEndingWith("raft-sim.jar --plan " + plan);
    }
  }
}
