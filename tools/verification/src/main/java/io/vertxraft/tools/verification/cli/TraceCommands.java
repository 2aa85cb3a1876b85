package io.vertxraft.tools.verification.cli;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.testkit.impl.run.Recording;
import io.vertxraft.testkit.impl.run.Simulation;
import io.vertxraft.testkit.impl.run.SimulationPlan;
import io.vertxraft.testkit.impl.run.SimulationResult;
import io.vertxraft.testkit.impl.spec.SpecReplayMain;
import io.vertxraft.testkit.impl.trace.TraceFile;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The commands that record and check protocol traces. */
final class TraceCommands {
  private TraceCommands() {}

  /**
   * Checks a trace against the specification; gives the exit code.
   *
   * @throws IllegalArgumentException if there is no such file
   */
  static int check(Path trace, PrintStream out) {
    if (!Files.isReadable(trace)) {
      throw new IllegalArgumentException(
          format("cannot read the trace %s: no such file, or permission denied", trace));
    }
    return SpecReplayMain.run(new String[] {trace.toString()}, out, out);
  }

  /** Runs a plan and writes its trace. */
  static SimulationResult record(SimulationPlan plan, boolean spec, Path file, PrintStream out) {
    Recording recording = spec ? Recording.againstSpecification() : Recording.ofTimeline();
    SimulationResult result;
    try (TraceFile trace = new TraceFile(file)) {
      result = Simulation.run(plan, recording.writeTo(trace));
    }
    out.println("trace written to " + file);
    return result;
  }

  /** Repeats a failing run and prints the timeline of its last events with the report. */
  static void explain(SimulationPlan plan, boolean spec, PrintStream out) {
    Recording recording = spec ? Recording.againstSpecification() : Recording.ofTimeline();
    SimulationResult result = Simulation.run(plan, recording);
    out.println(recording.timeline());
    if (!result.ok()) {
      out.println(result.headline());
    }
  }
}
