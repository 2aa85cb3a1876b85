package io.vertxraft.examples.benchmark.groups;

import io.vertxraft.examples.benchmark.peer.Library;
import java.util.List;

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
    List<String> jvmOptions) {
  /** Returns whether a library is measured with this many groups. */
  boolean includes(Library library, int count) {
    return library == Library.OURS || count <= peerGroupsMax;
  }
}
