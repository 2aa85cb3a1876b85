package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.testkit.impl.run.SimulationPlan.Load;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.testkit.run.SimulationBatch;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The runs of an application; {@code RaftSimulation} describes the settings. */
public final class ApplicationBatch {
  private static final int LOG_LINES_MAX = 200;

  private Profile profile = Profile.DEFAULT;
  private long firstSeed = 1;
  private long lastSeed = 100;
  private long ms = 20_000;
  private double commandsPerSecond;
  private boolean sessions;
  private int threads = Runtime.getRuntime().availableProcessors();

  public void profile(Profile newProfile) {
    profile = newProfile;
  }

  public void seeds(long first, long last) {
    if (last < first) {
      throw new IllegalArgumentException(
          format(
              "the seed range %d to %d is empty: the first seed must not exceed the last",
              first, last));
    }
    this.firstSeed = first;
    this.lastSeed = last;
  }

  public void seconds(long seconds) {
    if (seconds < 1) {
      throw new IllegalArgumentException("seconds is " + seconds + "; it must be at least 1");
    }
    this.ms = 1_000 * seconds;
  }

  public void commandsPerSecond(double rate) {
    commandsPerSecond = rate;
  }

  public void sessions(boolean usesSessions) {
    sessions = usesSessions;
  }

  public void threads(int count) {
    threads = count;
  }

  /**
   * Runs each seed with an application from a supplier.
   *
   * @throws AssertionError for the first violation
   */
  public SimulationBatch.Summary run(Supplier<Application<?>> applications) {
    try {
      SimulationBatch.Summary summary =
          new SimulationBatch(seed -> run(seed, applications.get()), threads, s -> {})
              .run(firstSeed, lastSeed, 1);
      for (SimulationResult failure : summary.failures()) {
        throw new AssertionError(failure + System.lineSeparator() + failure.violation());
      }
      return summary;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the simulation ran", e);
    }
  }

  /** The faults cause warnings, which are of interest only if the run fails. */
  private SimulationResult run(long seed, Application<?> application) {
    ArrayDeque<Runnable> lines = new ArrayDeque<>();
    Consumer<Runnable> keepLast =
        line -> {
          lines.add(line);
          if (lines.size() > LOG_LINES_MAX) {
            lines.remove();
          }
        };
    SimulationResult result =
        Logs.holding(keepLast, () -> Simulation.run(plan(seed), application, sessions));
    if (!result.ok()) {
      lines.forEach(Runnable::run);
    }
    return result;
  }

  private SimulationPlan plan(long seed) {
    SimulationPlan drawn = Simulation.plan(seed, profile, ms);
    // These disks come from groups of the simulator's own state machine.
    SimulationPlan plan =
        drawn.withFaults(
            drawn.faults().stream()
                .filter(fault -> fault.kind() != FaultKind.MOUNT_FOREIGN_DISK)
                .filter(fault -> fault.kind() != FaultKind.MOUNT_TWIN_DISK)
                .toList());
    Load load = plan.load();
    return commandsPerSecond == 0 ? plan : plan.withLoad(load.withRate(commandsPerSecond));
  }
}
