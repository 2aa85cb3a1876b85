package io.vertxraft.tools.benchmark.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.benchmark.cluster.Results.Better;
import io.vertxraft.tools.benchmark.cluster.node.Manager;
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

class ClusterCommandTest {
  @TempDir Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter errors = new StringWriter();

  @Test
  @Tag("long")
  @Tag("extended")
  void ourManagerRunsEveryMeasure() {
    int code =
        run(
            "--managers raft-disk --rounds 1 --millis 100 --warm-up 0 --consumers 50 --idle-nodes 3");
    assertThat(code).as(errors.toString()).isZero();
    assertThat(out.toString())
        .containsPattern("\\| Start, s \\| [1-9]|\\| Start, s \\| 0\\.\\d")
        .containsPattern("Heap after GC, 50 consumers, MiB \\| [1-9]")
        .containsPattern("Event bus round trip, p50, µs \\| [1-9]")
        .containsPattern("One registration, p99, µs \\| [1-9]")
        .containsPattern("512 at a time, per second \\| [1-9]")
        .containsPattern("Contended locks, grants \\| [1-9]")
        .contains("waiters, granted while held | 0.00 |")
        .contains("Contended locks, granted while held | 0.00 |")
        .contains("50 registrations at once", "with 3 idle nodes");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void ratiosDivideOurMedianByTheBetterPeers() {
    List<Manager> managers = List.of(Manager.RAFT_DISK, Manager.HAZELCAST, Manager.INFINISPAN);
    Results results = new Results(managers, new PrintWriter(errors));
    for (Better better : Better.values()) {
      for (double ours : List.of(9.0, 2.0, 4.0)) {
        results.add(better.name(), better, Manager.RAFT_DISK, ours);
      }
      results.add(better.name(), better, Manager.HAZELCAST, 1);
      results.add(better.name(), better, Manager.INFINISPAN, 8);
    }
    results.add("alone", Better.LOWER, Manager.RAFT_DISK, 3);
    assertThat(results.toMarkdown().lines())
        .contains(
            "| HIGHER | 4.00 (2.00 to 9.00) | 1.00 | 8.00 | 0.50 |",
            "| LOWER | 4.00 (2.00 to 9.00) | 1.00 | 8.00 | 4.00 |",
            "| alone | 3.00 | - | - | - |");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--managers ignite | --managers names ignite; expected one of raft-disk, raft-memory",
        "--measures beauty | beauty",
        "--rounds 0 | --rounds must be 1 to 1000, not 0",
        "--idle-nodes 0 | --idle-nodes must be 1 to 1000, not 0",
      })
  void invalidArgumentsAreNamed(String arguments, String message) {
    assertThat(run(arguments)).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(errors.toString()).contains(message);
    assertThat(directory).isEmptyDirectory();
  }

  private int run(String arguments) {
    List<String> all = new ArrayList<>(List.of(arguments.split(" ", -1)));
    all.add("--dir=" + directory);
    Launcher.LIGHT_JVM.forEach(option -> all.add("--jvm-option=" + option));
    return new CommandLine(new ClusterCommand())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(errors))
        .execute(all.toArray(String[]::new));
  }
}
