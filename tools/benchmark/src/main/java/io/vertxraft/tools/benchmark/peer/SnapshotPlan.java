package io.vertxraft.tools.benchmark.peer;

import java.util.SplittableRandom;

/**
 * When members take snapshots, and how large those are. Each snapshot is followed by log
 * compaction.
 *
 * @param commands the commands between two snapshots; 0 for no snapshots
 * @param payloadBytes the size of a command, for libraries whose trigger is the size of the log
 * @param stateBytes the size of the state
 */
public record SnapshotPlan(int commands, int payloadBytes, int stateBytes) {
  /** No snapshots. */
  public static final SnapshotPlan NONE = new SnapshotPlan(0, 0, 0);

  /** The most log between two snapshots, so that large commands are compacted too. */
  private static final int LOG_BYTES_MAX = 256 << 20;

  /** Returns the plan for each of several groups, which divide the state among them. */
  public SnapshotPlan of(int commandBytes, int groups) {
    return enabled()
        ? new SnapshotPlan(
            Math.min(commands, LOG_BYTES_MAX / commandBytes), commandBytes, stateBytes / groups)
        : NONE;
  }

  /** Returns whether members take snapshots. */
  public boolean enabled() {
    return commands > 0;
  }

  /** Returns a state that cannot be compressed. */
  byte[] newState() {
    byte[] state = new byte[stateBytes];
    new SplittableRandom(2).nextBytes(state);
    return state;
  }

  /** As one word, for the command line of a member. */
  public String encode() {
    return commands + ":" + payloadBytes + ":" + stateBytes;
  }

  /** Decodes the output of {@link #encode}. */
  public static SnapshotPlan decode(String word) {
    String[] parts = word.split(":", -1);
    return new SnapshotPlan(
        Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
  }
}
