package io.vertxraft.tools.benchmark;

import io.vertxraft.tools.benchmark.load.LoadPlan;
import io.vertxraft.tools.benchmark.load.WarmUp;
import io.vertxraft.tools.benchmark.member.Cluster;
import io.vertxraft.tools.benchmark.member.Directories;
import io.vertxraft.tools.benchmark.member.MemberFailure;
import io.vertxraft.tools.benchmark.member.Shape;
import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.benchmark.peer.SnapshotPlan;
import io.vertxraft.tools.benchmark.report.Figure;
import io.vertxraft.tools.benchmark.report.Report;
import io.vertxraft.tools.benchmark.report.Sample;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The shared state of a run: plan, data directory, results and progress output. */
final class Run {
  private static final int WARM_UP_IN_FLIGHT = 512;
  private static final int WARM_UP_BYTES_MAX = 8 * 1024 * 1024;

  private final PeersPlan plan;
  private final Path place;
  private final PrintStream progress;
  private final List<Sample> samples = new ArrayList<>();
  private final List<Figure> figures = new ArrayList<>();
  private final List<String> troubles = new ArrayList<>();
  private final long startNanos = System.nanoTime();

  Run(PeersPlan plan, Path place, PrintStream progress) {
    this.plan = plan;
    this.place = place;
    this.progress = progress;
  }

  PeersPlan plan() {
    return plan;
  }

  /** A step that may fail because a member does. */
  interface Step {
    void run(Path directory) throws IOException, InterruptedException;
  }

  /** Runs a step in its own directory, which is kept after a failure. */
  void inDirectory(Step step) throws IOException, InterruptedException {
    int troublesBefore = troubles.size();
    Path directory = Files.createTempDirectory(place, "raft-bench-");
    step.run(directory);
    if (troubles.size() == troublesBefore) {
      Directories.delete(directory);
    }
  }

  /** Returns the specification of one group in three processes, with fsync. */
  Cluster.Spec synced(Library library, Path directory) {
    return new Cluster.Spec(
        library,
        Shape.B,
        directory,
        plan.jvmOptions(),
        1,
        true,
        0,
        SnapshotPlan.NONE,
        plan.earlierJars());
  }

  void warmUp(Cluster cluster, int payloadBytes, int groups) throws InterruptedException {
    int inFlightInAll = Math.min(WARM_UP_IN_FLIGHT, WARM_UP_BYTES_MAX / payloadBytes);
    int inFlight = Math.max(1, inFlightInAll / groups);
    int seconds =
        WarmUp.run(
            plan.warmUpSeconds(),
            slice ->
                cluster
                    .measure(
                        new LoadPlan(
                            LoadPlan.Operation.WRITE, payloadBytes, inFlight, 0, 0, slice * 1_000L))
                    .compilerPercent());
    tell("warmed up for " + seconds + " s");
  }

  void add(Sample sample) {
    samples.add(sample);
  }

  void add(Figure figure) {
    figures.add(figure);
  }

  void trouble(Library library, MemberFailure failure) {
    troubles.add(library.key() + ": " + failure.getMessage());
    tell(troubles.get(troubles.size() - 1));
  }

  void tell(String line) {
    progress.printf(
        Locale.ROOT, "%4d s  %s%n", (System.nanoTime() - startNanos) / 1_000_000_000, line);
  }

  Report report() throws IOException {
    return new Report(
        Conditions.of(plan, place),
        List.copyOf(samples),
        List.copyOf(figures),
        List.copyOf(troubles));
  }
}
