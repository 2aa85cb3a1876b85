package io.vertxraft.testkit.impl.run;

import io.vertxraft.Bootstrap;
import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.testkit.impl.sim.WorldMark;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.HashMap;
import java.util.Map;

/** Gives nodes different options, as a rolling change does. */
final class OptionFaults {
  private final SimCluster cluster;
  private final Map<String, Long> lastTimeouts = new HashMap<>();

  OptionFaults(SimCluster cluster) {
    this.cluster = cluster;
    cluster.afterEachBoot(this::started);
  }

  /** Returns whether a fault changes options. At time 0, it does so before the first start. */
  static boolean isAboutOptions(Fault fault) {
    return fault.kind() == FaultKind.SET_BOOTSTRAP
        || fault.kind() == FaultKind.SET_ELECTION_TIMEOUT
        || fault.kind() == FaultKind.SET_LIMITS;
  }

  void strike(Fault fault, SimNode node) {
    switch (fault.kind()) {
      case SET_BOOTSTRAP ->
          node.bootstrapOnNewDisk(fault.value() == 0 ? Bootstrap.AUTO : Bootstrap.NEVER);
      case SET_ELECTION_TIMEOUT -> node.nextOptions().setElectionTimeoutMs(fault.value());
      case SET_LIMITS -> drawLimits(node.nextOptions(), new SimRandom(fault.value(), "limits"));
      default -> throw new IllegalStateException(fault + " is not about options");
    }
  }

  private static void drawLimits(RaftOptions options, SimRandom random) {
    options
        .setAppendEntriesMax((int) Swarm.magnitude(random, 1, 64))
        .setReplicationMessagesInFlightMax((int) Swarm.magnitude(random, 1, 64))
        .setApplyEntriesMax((int) Swarm.magnitude(random, 1, 64))
        .setLogCacheBytesMax(Swarm.magnitude(random, 1, 1_000_000))
        .setForwardToLeader(random.chance(0.8))
        .setSnapshots(
            new SnapshotOptions(options.getSnapshots())
                .setRetainEntries(random.below(50))
                .setChunkBytes((int) Swarm.magnitude(random, 50, 5_000))
                .setCompressed(random.chance(0.5))
                .setFromFollowers(random.chance(0.5)));
  }

  private void started(SimNode node) {
    long timeout = node.options().getElectionTimeoutMs();
    Long before = lastTimeouts.put(node.nodeId(), timeout);
    if (before != null && timeout < before) {
      cluster.world().loop().reached(WorldMark.ELECTION_TIMEOUT_SHORTENED);
    }
    if (lastTimeouts.values().stream().anyMatch(other -> other != timeout)) {
      cluster.world().loop().reached(WorldMark.UNEQUAL_ELECTION_TIMEOUTS);
    }
  }
}
