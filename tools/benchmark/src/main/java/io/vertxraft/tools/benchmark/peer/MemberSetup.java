package io.vertxraft.tools.benchmark.peer;

import java.nio.file.Path;
import java.util.List;

/**
 * The configuration of a member.
 *
 * @param self its index in {@code ports}
 * @param ports the ports of all members, on 127.0.0.1
 * @param directory its existing data directory
 * @param groups the number of groups; 1 if the library supports no more
 * @param synced whether the log is synced before entries are acknowledged
 * @param listenPort the port to bind; differs from its own in {@code ports} behind a proxy
 * @param snapshots when to take snapshots
 */
public record MemberSetup(
    int self,
    List<Integer> ports,
    Path directory,
    int groups,
    boolean synced,
    int listenPort,
    SnapshotPlan snapshots) {
  /** Where all members listen. */
  public static final String HOST = "127.0.0.1";

  /** The election timeout of every library. */
  public static final int ELECTION_TIMEOUT_MS = 1_000;

  /** Creates the configuration of a member without a proxy and without snapshots. */
  public MemberSetup(int self, List<Integer> ports, Path directory, int groups, boolean synced) {
    this(self, ports, directory, groups, synced, ports.get(self), SnapshotPlan.NONE);
  }

  /** Returns whether the other members reach it through a proxy. */
  public boolean proxied() {
    return listenPort != ports.get(self);
  }
}
