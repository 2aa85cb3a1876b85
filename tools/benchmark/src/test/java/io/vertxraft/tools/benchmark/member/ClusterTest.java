package io.vertxraft.tools.benchmark.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.vertxraft.tools.benchmark.load.LoadPlan;
import io.vertxraft.tools.benchmark.load.LoadPlan.Operation;
import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.benchmark.peer.SnapshotPlan;
import io.vertxraft.tools.harness.Launcher;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A small real cluster. */
@Tag("long")
@Tag("extended")
@Timeout(300)
class ClusterTest {
  private static final List<String> JVM_OPTIONS =
      Stream.concat(Launcher.LIGHT_JVM.stream(), Stream.of("-Xmx256m")).toList();

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"OURS, 1", "OURS, 3", "MICRORAFT, 1", "FLOOR, 1", "ETCD, 1"})
  void threeMembersInOneProcessServeALoadAndReportItsCost(Library library, int groups)
      throws Exception {
    assumeThat(library.missing()).isEmpty();
    try (Cluster cluster = Cluster.start(spec(library, groups))) {
      Cluster.Measured measured = measure(cluster);
      assertThat(measured.cpuNanos()).isPositive();
      assertThat(measured.leaderAllocatedBytes()).isPositive();
      assertThat(measured.applied()).isGreaterThanOrEqualTo(measured.load().acknowledged());
      assertThat(cluster.idle(10).heapBytes()).isPositive();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"OURS", "ETCD"})
  void killedMembersRestartWithAllTheirData(Library library) throws Exception {
    assumeThat(library.missing()).isEmpty();
    try (Cluster cluster = Cluster.start(spec(library, 1))) {
      long before = measure(cluster).applied();
      assertThat(cluster.restart().commandMillis()).isPositive();
      assertThat(measure(cluster).applied()).isGreaterThan(before);
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "bench.proxies", matches = "true")
  void membersBehindProxiesTakeSnapshotsAndRestartFromThem() throws Exception {
    SnapshotPlan snapshots = new SnapshotPlan(8, 16, 1_024);
    try (Cluster cluster =
        Cluster.start(
            new Cluster.Spec(
                Library.OURS,
                Shape.A,
                directory,
                JVM_OPTIONS,
                1,
                true,
                30,
                snapshots,
                List.of()))) {
      Cluster.Measured measured = measure(cluster);
      while (measured.leaderSnapshots() == 0) {
        measured = measure(cluster);
      }
      assertThat(measured.load().latencyMicros().getMinValue()).isGreaterThan(29_000);
      cluster.restart();
      assertThat(measure(cluster).applied()).isGreaterThan(measured.applied());
    }
  }

  /** Repeats until a load succeeds: a cold process is slow, and a pause can cause an election. */
  private static Cluster.Measured measure(Cluster cluster) throws InterruptedException {
    LoadPlan plan = new LoadPlan(Operation.WRITE, 16, 4, 0, 0, 200);
    Cluster.Measured measured = cluster.measure(plan);
    while (measured.load().acknowledged() == 0 || measured.load().failed() > 0) {
      measured = cluster.measure(plan);
    }
    return measured;
  }

  private Cluster.Spec spec(Library library, int groups) {
    return new Cluster.Spec(library, Shape.A, directory, JVM_OPTIONS, groups, true);
  }
}
