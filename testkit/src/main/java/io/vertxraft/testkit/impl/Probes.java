package io.vertxraft.testkit.impl;

import io.vertxraft.consensus.Choice;
import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.Mark;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.RaftMessage;
import java.util.ArrayList;
import java.util.List;

/** Combines several probes, because a member accepts only one. */
public final class Probes {
  private Probes() {}

  /**
   * Returns a probe that forwards every notification to the given probes, in order. A choice is
   * made if any of them makes it; the probes after that one are not asked.
   *
   * @param probes any number of probes, which may include {@link Probe#NONE}
   */
  public static Probe all(Probe... probes) {
    List<Probe> listening = new ArrayList<>();
    for (Probe probe : probes) {
      if (probe != Probe.NONE) {
        listening.add(probe);
      }
    }
    return switch (listening.size()) {
      case 0 -> Probe.NONE;
      case 1 -> listening.get(0);
      default -> new All(listening.toArray(Probe[]::new));
    };
  }

  private static final class All implements Probe {
    private final Probe[] probes;

    All(Probe[] probes) {
      this.probes = probes;
    }

    @Override
    public void reached(Mark mark) {
      for (Probe probe : probes) {
        probe.reached(mark);
      }
    }

    @Override
    public boolean chooses(Choice choice) {
      for (Probe probe : probes) {
        if (probe.chooses(choice)) {
          return true;
        }
      }
      return false;
    }

    @Override
    public void stepped(Step step, String from, RaftMessage message, RaftCore core) {
      for (Probe probe : probes) {
        probe.stepped(step, from, message, core);
      }
    }

    /** Notifies all probes, and returns whether any of them handles the failure. */
    @Override
    public boolean failed(Throwable cause) {
      boolean known = false;
      for (Probe probe : probes) {
        known |= probe.failed(cause);
      }
      return known;
    }

    @Override
    public void turnEnded(RaftCore core, Effects effects) {
      for (Probe probe : probes) {
        probe.turnEnded(core, effects);
      }
    }
  }
}
