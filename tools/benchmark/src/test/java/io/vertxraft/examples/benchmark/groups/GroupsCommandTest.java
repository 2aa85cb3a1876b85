package io.vertxraft.examples.benchmark.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.examples.benchmark.peer.Library;
import io.vertxraft.examples.harness.Launcher;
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
    "--peers ratis, expected ours or jraft",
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
  @Tag("long")
  @Tag("extended")
  void threeHostsAreMeasuredUntilAfterACrash() {
    int code =
        run("--peers ours --groups 3 --busy 3 --settle 0 --seconds 1 --warm-up 0 --heap 256");

    assertThat(code).as(output.toString()).isZero();
    assertThat(output.toString())
        .containsPattern("all groups busy \\| [\\d,]+ \\|")
        .containsPattern("led again, s \\| [\\d.]+ \\|");
    assertThat(directory).isEmptyDirectory();
  }
}
