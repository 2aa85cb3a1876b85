package io.vertxraft.tools.benchmark.groups;

import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.benchmark.peer.SnapshotPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** What a run measures. See {@link GroupsCommand} for the components. */
record GroupsPlan(
    List<Library> peers,
    List<Integer> groups,
    int peerGroupsMax,
    List<Integer> busy,
    int inFlight,
    int limitSeconds,
    int settleSeconds,
    int seconds,
    int warmUpSeconds,
    List<String> jvmOptions,
    Set<Part> parts,
    int rounds,
    int recoveries,
    SnapshotPlan snapshots,
    List<Path> earlierJars) {
  static final int PAYLOAD_BYTES = 128;

  /** Returns whether the throughput is measured with this many groups. */
  boolean loads(int count) {
    return parts.contains(Part.LOAD) && busy.contains(count);
  }

  /** Returns whether a library is measured with this many groups. */
  boolean includes(Library library, int count) {
    return library != Library.JRAFT || count <= peerGroupsMax;
  }
}
