package io.vertxraft.tools.verification.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulator from the command line. */
@Tag("integration")
class SimulatorMainTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final ByteArrayOutputStream complaints = new ByteArrayOutputStream();
  @TempDir private Path directory;

  private int run(String... arguments) throws InterruptedException {
    return SimulatorMain.run(
        new PrintStream(printed, true, StandardCharsets.UTF_8),
        new PrintStream(complaints, true, StandardCharsets.UTF_8),
        false,
        arguments);
  }

  private String output() {
    return printed.toString(StandardCharsets.UTF_8);
  }

  private String errors() {
    return complaints.toString(StandardCharsets.UTF_8);
  }

  @Test
  void theLastLineOfABatchSumsItUp() throws InterruptedException {
    assertThat(run("--seeds", "0..9", "--time", "2s", "--threads", "2")).isZero();

    assertThat(output().lines().reduce((a, b) -> b).orElse(""))
        .matches(
            "10 seeds, .* simulated hours in \\d+ s \\(\\d+ times real time\\), \\d+ commands"
                + " applied, \\d+ of \\d+ marks hit, 0 violations");
  }

  @Test
  void aSeedHasTheSameHashesAloneAndInABatch() throws InterruptedException {
    assertThat(run("--hashes", "--seeds", "1..2", "--time", "2s")).isZero();
    List<String> batch = output().lines().toList();
    printed.reset();
    assertThat(run("--hashes", "--seed", "2", "--time", "2s")).isZero();

    assertThat(batch).hasSize(2).allMatch(line -> line.matches("seed .*, reports [0-9a-f]{8}"));
    assertThat(batch).noneMatch(line -> line.endsWith("00000000"));
    assertThat(output().strip()).contains("\"alarms\"", "\"type\"").endsWith(batch.get(1));
  }

  @Test
  void aMemberThatRejoinsWithinItsProcessCanBeRecorded() throws InterruptedException {
    assertThat(run("--hashes", "--profile", "operations", "--seed", "18", "--time", "6s")).isZero();

    assertThat(output()).contains("seed 18: ok");
  }

  @Test
  void aRunThatSkipsIndexesCanBeRecorded() throws InterruptedException {
    assertThat(run("--hashes", "--profile", "operations", "--seed", "3", "--time", "20s")).isZero();

    assertThat(output()).contains("seed 3: ok").containsPattern("\"commitIndex\":\\d{13}");
  }

  @Test
  void aSeedOfHostsPrintsItsOperationsAndItsVerdict() throws InterruptedException {
    assertThat(run("--hosts", "--groups", "3", "--seed", "1", "--time", "1s")).isZero();

    assertThat(output()).contains("creates g3 on", "all groups are quiescent", "seed 1: ok");
  }

  @Test
  void aSavedPlanOfHostsGivesTheSameRun(@TempDir Path folder) throws InterruptedException {
    String file = folder.resolve("hosts.json").toString();
    assertThat(run("--hosts", "--groups", "2", "--seed", "3", "--time", "5s", "--save-plan", file))
        .isZero();
    assertThat(run("--plan", file)).isZero();

    List<String> verdicts = output().lines().filter(line -> line.startsWith("seed 3: ok")).toList();
    assertThat(verdicts).hasSize(2).containsOnly(verdicts.get(0));
  }

  @Test
  void aSizingRunPrintsIdleTrafficAndFailoverTimes() throws InterruptedException {
    assertThat(run("--sizing", "3x6")).isZero();

    assertThat(output())
        .contains(
            "3 nodes, 6 groups: an idle node sends 20 messages/s", "killed node", "silent node");
  }

  @Test
  void optionsThatDoNotApplyToHostsAreRefused() throws InterruptedException {
    assertThat(run("--hosts", "--members", "3")).isEqualTo(2);
    assertThat(run("--sizing", "2x10")).isEqualTo(2);

    assertThat(errors()).contains("--members does not apply to --hosts", "at least 3 nodes");
  }

  @Test
  void aSeedWritesATraceThatTheSpecificationAccepts() throws InterruptedException {
    String trace = directory.resolve("trace.ndjson").toString();

    assertThat(run("--seed", "3", "--time", "5s", "--spec", "--trace", trace)).isZero();
    assertThat(run("--check-trace", trace)).isZero();

    assertThat(output()).contains("trace written to", "transitions checked, ok");
  }

  @Test
  void aTraceThatWasTamperedWithIsRefused() throws InterruptedException, IOException {
    Path trace = directory.resolve("trace.ndjson");
    run("--seed", "3", "--time", "5s", "--spec", "--trace", trace.toString());
    String text = Files.readString(trace);
    Files.writeString(trace, text.replaceFirst("\"role\":\"CANDIDATE\"", "\"role\":\"LEADER\""));

    assertThat(run("--check-trace", trace.toString())).isEqualTo(1);
    assertThat(output()).contains("broken:");
  }

  @Test
  void aPlanCanBeSavedAndRunAgain() throws InterruptedException {
    String plan = directory.resolve("plan.json").toString();

    assertThat(run("--seed", "4", "--time", "3s", "--save-plan", plan)).isZero();
    String first = output().lines().findFirst().orElseThrow();
    printed.reset();
    assertThat(run("--plan", plan)).isZero();

    assertThat(output().lines().findFirst()).hasValue(first);
  }

  @Test
  void anInjectedBugIsFoundAndEndsWithOne() throws InterruptedException {
    int code = run("--bug", "commit-without-quorum", "--seeds", "1..50", "--time", "10s");

    assertThat(code).isEqualTo(1);
    assertThat(output()).contains("scripted scenario: I7", "found by seed");
  }

  @Test
  void aBatchThatMissesAMarkFailsIfMarksAreRequired() throws InterruptedException {
    assertThat(run("--seeds", "0..1", "--time", "1s", "--profile", "calm")).isZero();
    assertThat(run("--seeds", "0..1", "--time", "1s", "--profile", "calm", "--require-marks"))
        .isEqualTo(1);

    assertThat(output()).containsPattern("coverage marks not reached: .*CONFLICT_TRUNCATED");
  }

  @Test
  void aBatchGoesBeyondItsMinimumOfSeedsWhileAMarkIsMissing() throws InterruptedException {
    assertThat(
            run("--seeds=0..3", "--time=1s", "--profile=calm", "--require-marks", "--seeds-min=1"))
        .isEqualTo(1);

    assertThat(output()).contains("4 seeds, ", "coverage marks not reached");
    assertThat(run("--seeds-min=1")).isEqualTo(2);
  }

  @Test
  void theBankIsListed() throws InterruptedException {
    assertThat(run("--bugs")).isZero();

    assertThat(output()).contains("commit-of-earlier-terms", "violates I5");
  }

  @Test
  void helpNamesTheExitCodes() throws InterruptedException {
    assertThat(run("--help")).isZero();

    assertThat(output()).contains("an invariant was violated");
  }

  @Test
  void anInvalidPlanFileIsNamed() throws InterruptedException, IOException {
    Path file = Files.writeString(directory.resolve("odd.json"), "not a plan");

    assertThat(run("--plan", file.toString())).isEqualTo(2);
    assertThat(errors()).contains("cannot read the plan " + file);

    assertThat(run("--seed", "1", "--time", "1s", "--save-plan", directory.toString()))
        .isEqualTo(2);
    assertThat(errors()).contains("cannot write the plan", directory.toString());
  }

  @Test
  void aHuntDoesNotTakeWhatItWouldIgnore() throws InterruptedException {
    assertThat(run("--hunt", "--members", "3")).isEqualTo(2);
    assertThat(run("--bug", "no-check-quorum", "--profile", "disk")).isEqualTo(2);

    assertThat(errors()).contains("remove --profile, --members and --load");
  }

  @ParameterizedTest
  @CsvSource({
    "--seeds,9..1,--seeds",
    "--seeds,many,two numbers",
    "--seeds,0..99999999999999999999,up to 18 digits",
    "--time,0s,1ms to 24h",
    "--time,99999999999s,a number followed by ms",
    "--load,NaN,0.1 to 100000",
    "--members,0,1 to 7",
    "--time,long,a number followed by ms",
    "--profile,chaos,'default, snapshots, network, disk, members, directories, recovery, replicas, operations, rollbacks, witnesses, evaluations, clock or calm'",
    "--threads,0,1 to 1024",
    "--members,9,1 to 7",
    "--bug,no-such-bug,no-such-bug",
    "--plan,no-such-file.json,no-such-file.json",
    "--check-trace,no-such-file.json,no-such-file.json"
  })
  void wrongUseIsExplained(String option, String value, String explanation)
      throws InterruptedException {
    assertThat(run(option, value)).isEqualTo(2);

    assertThat(errors() + output()).contains(explanation);
  }
}
