package io.vertxraft.tools.benchmark.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.harness.Launcher;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class GroupsCommandTest {
  @TempDir Path directory;
  private final StringWriter output = new StringWriter();

  private int run(String arguments) {
    PrintWriter writer = new PrintWriter(output, true);
    String[] words = (arguments + " --dir").split(" ", -1);
    List<String> all = new ArrayList<>(List.of(words));
    all.add(directory.toString());
    Launcher.LIGHT_JVM.forEach(option -> all.add("--jvm-option=" + option));
    return new CommandLine(new GroupsCommand())
        .setOut(writer)
        .setErr(writer)
        .execute(all.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({
    "--peers ratis, earlier or jraft",
    "--peers earlier, name its jars with --earlier",
    "--parts sleep, --parts names sleep",
    "--recoveries -1, --recoveries must be 0 to 1000",
    "--groups 0, --groups must be 1 to 100000",
    "--seconds 0, --seconds must be 1 to 3600"
  })
  void aWrongOptionIsExplainedAndStartsNothing(String arguments, String message) {
    assertThat(run(arguments)).isEqualTo(2);
    assertThat(output.toString()).contains(message);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aLeaderOfAnEarlierTermDoesNotCount() {
    Census census =
        new Census(
            List.of(
                ReplicaState.decode("0:1:1 1:1:1 2:1:1"),
                ReplicaState.decode("0:2:1 1:3:0 2:1:0"),
                ReplicaState.decode("")));

    assertThat(census.leadersPerNode()).containsExactly(1, 1, 0);
    assertThat(census.ledBy(0)).containsExactly(2);
    assertThat(census.elections(group -> group < 2)).isEqualTo(5);
  }

  @Test
  void ratiosCompareWithOneGroupOfTheSameLibraryAndWithAsManyOfThePeer() {
    GroupsTable table = new GroupsTable();
    table.add(Library.OURS, 1).put(Row.THROUGHPUT, 4_000);
    table.add(Library.OURS, 64).put(Row.THROUGHPUT, 8_000);
    table.add(Library.JRAFT, 64).put(Row.THROUGHPUT, 2_000);

    assertThat(table.markdown().lines())
        .containsExactly(
            "| Library, groups | vertx-raft, 1 | vertx-raft, 64 | SOFAJRaft, 64 |",
            "|---|---|---|---|",
            "| Commands per second, all groups busy | 4,000 | 8,000 | 2,000 |",
            "| The same as a multiple of one group's |  | 2 |  |",
            "| The same as a multiple of SOFAJRaft's |  | 4 |  |");
  }

  @Test
  void theRatioToTheEarlierBuildIsTheMedianOfTheRoundsRatios() {
    GroupsTable table = new GroupsTable();
    GroupsTable.Column ours = table.add(Library.OURS, 1);
    GroupsTable.Column earlier = table.add(Library.EARLIER, 1);
    List.of(20, 30, 90).forEach(rate -> ours.put(Row.THROUGHPUT, rate));
    List.of(10, 20, 30).forEach(rate -> earlier.put(Row.THROUGHPUT, rate));

    assertThat(table.markdown().lines())
        .contains(
            "| Commands per second, all groups busy | 30 | 20 |",
            "| The same as a multiple of the earlier build's | 2 |  |");
  }

  @Test
  @Tag("long")
  @Tag("extended")
  void threeHostsAreMeasuredUntilAfterARestart() {
    int code =
        run(
            "--peers ours --groups 3 --busy 3 --settle 0 --seconds 1 --warm-up 0 --heap 256 --rounds 1 --recoveries 1");

    assertThat(code).as(output.toString()).isZero();
    assertThat(output.toString())
        .containsPattern("all groups busy \\| [\\d,]+ \\|")
        .containsPattern("called groups have answered, s \\| [\\d.]+ \\|")
        .contains("restart of all hosts, s | 1 of 1: ")
        .containsPattern("led again, s \\| [\\d.]+ \\|");
    assertThat(directory).isEmptyDirectory();
  }
}
