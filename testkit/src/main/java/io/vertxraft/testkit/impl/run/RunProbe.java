package io.vertxraft.testkit.impl.run;

import io.vertxraft.consensus.Choice;
import io.vertxraft.consensus.Mark;
import io.vertxraft.consensus.Probe;
import io.vertxraft.runtime.apply.IncompatibleEntryException;
import io.vertxraft.spi.StorageException;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;
import java.util.function.Consumer;

/** Counts the marks that the members of a run reach, and randomly makes them take unusual paths. */
final class RunProbe implements Probe {
  private static final Choice[] CHOICES = Choice.values();
  private static final Mark[] MARKS = Mark.values();

  private final long[] reached = new long[MARKS.length];
  private final double[] probabilities = new double[CHOICES.length];
  private final SimRandom random;
  private final Consumer<Throwable> unexpected;
  private boolean choosing = true;

  /**
   * Creates a probe for all members of a run.
   *
   * @param random the source of the choices
   * @param choices the enabled choices
   * @param unexpected called when a member fails without an injected cause
   */
  RunProbe(SimRandom random, List<Choice> choices, Consumer<Throwable> unexpected) {
    this.random = random;
    this.unexpected = unexpected;
    for (Choice choice : choices) {
      probabilities[choice.ordinal()] = probabilityOf(choice);
    }
  }

  /**
   * Choices that broadcast or end a leadership stay rare, because their messages cause more turns,
   * and each turn chooses again.
   */
  private static double probabilityOf(Choice choice) {
    return switch (choice) {
      case STEP_DOWN, TAKE_LEADER_FOR_GONE -> 0.005;
      case EARLY_HEARTBEAT, PROBE_ANEW, OFFER_SNAPSHOT, RENEW_SNAPSHOT -> 0.03;
      default -> 0.25;
    };
  }

  /** Disables all choices. */
  void stopChoosing() {
    choosing = false;
  }

  @Override
  public void reached(Mark mark) {
    reached[mark.ordinal()]++;
  }

  @Override
  public boolean chooses(Choice choice) {
    return choosing && random.chance(probabilities[choice.ordinal()]);
  }

  /**
   * Reports every failure as unexpected, except those that runs inject: disk failures, unreadable
   * commands, broken or outdated state machines, entries of a newer version, and the skipping of a
   * command that a durable state machine has applied, which a member cannot foresee once the end of
   * its log is lost.
   */
  @Override
  public boolean failed(Throwable cause) {
    if (!(cause instanceof StorageException)
        && !(cause.getCause() instanceof SimCommand.UnreadableException)
        && !(cause instanceof IncompatibleEntryException)
        && !Deployment.explains(cause)) {
      unexpected.accept(cause);
    }
    return true;
  }

  void addTo(Coverage coverage) {
    for (Mark mark : MARKS) {
      coverage.add(mark.name(), reached[mark.ordinal()]);
    }
  }
}
