package io.vertxraft.testkit.impl.sim;

import io.vertxraft.Command;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;

/**
 * The database of a durable state machine. It stores the state and its applied index atomically. A
 * process that ends loses unwritten changes, and a power loss may drop unsynced ones.
 */
public final class SimDatabase {
  /**
   * A state.
   *
   * @param index index of the last command in it
   * @param term term of that command
   * @param recordedHash what a {@link RecordingStateMachine} has recorded up to there
   * @param base the state that it began with; null for an empty one
   * @param commands what was applied to that, and perhaps more since
   * @param count how many of the commands are in it
   */
  record Saved(
      long index, long term, long recordedHash, SimState base, List<Command> commands, int count) {}

  private final SimRandom random;
  private Saved written;
  private Saved synced;

  SimDatabase(SimRandom random) {
    this.random = random;
  }

  /** Returns the stored state, or null. */
  Saved read() {
    return written;
  }

  void write(Saved saved) {
    written = saved;
  }

  /** Makes all written data durable. */
  void sync() {
    synced = written;
  }

  /** Deletes all data. */
  public void empty() {
    written = null;
    synced = null;
  }

  /** Simulates a power loss, which keeps either the last write or only the last synced one. */
  void powerCut() {
    if (written != synced && random.chance(0.5)) {
      written = synced;
    }
    synced = written;
  }
}
