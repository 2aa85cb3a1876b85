package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.Message;
import java.util.HashMap;
import java.util.Map;

/**
 * Snapshot Installation Progress: no member installs snapshots repeatedly without applying a
 * command. Within one life, it counts consecutive loads, and consecutive fetches of ever newer
 * snapshots without a load. Loads are exempt while the member is low on disk space, or its replies
 * cannot reach the leader, because it then advances only by snapshots.
 */
public final class InstallLoop implements Oracle {
  /** This many can be bad luck: a short log at the leader, and a link that is cut repeatedly. */
  private static final int INSTALLS_MAX = 20;

  private final OracleContext context;
  private final Map<String, Count> counts = new HashMap<>();

  /** Creates the oracle for a run. */
  public InstallLoop(OracleContext context) {
    this.context = context;
  }

  private static final class Count {
    int life;
    int installs;
    int begun;
    long fetchedIndex;
    String leader;
  }

  @Override
  public String id() {
    return "R-28";
  }

  @Override
  public void applied(NodeProbe node, long index, long term, long payloadHash, long stateHash) {
    Count count = of(node);
    count.installs = 0;
    count.begun = 0;
  }

  /** A member reports to its leader which snapshot it fetches. */
  @Override
  public void sent(NodeProbe from, String to, Message message) {
    if (!(message instanceof InstallSnapshotReply reply) || from.isWitness()) {
      return;
    }
    Count count = of(from);
    count.leader = to;
    if (!reply.installed() && reply.lastIndex() > count.fetchedIndex) {
      count.fetchedIndex = reply.lastIndex();
      count.begun++;
    }
    if (count.begun > INSTALLS_MAX) {
      throw context.violation(
          id(),
          "%s has started to fetch %d snapshots, the last at index %d, and loaded none"
              + " of them",
          from.nodeId(),
          count.begun,
          count.fetchedIndex);
    }
  }

  @Override
  public void snapshotLoaded(NodeProbe node, long index, long term, long stateHash) {
    Count count = of(node);
    count.begun = 0;
    if (node.isShortOfRoom() || (count.leader != null && !node.reaches(count.leader))) {
      return;
    }
    count.installs++;
    if (count.installs > INSTALLS_MAX) {
      throw context.violation(
          id(),
          "%s has loaded %d snapshots, the last at index %d, and applied no command in"
              + " between",
          node.nodeId(),
          count.installs,
          index);
    }
  }

  private Count of(NodeProbe node) {
    Count count = counts.computeIfAbsent(node.nodeId(), id -> new Count());
    if (count.life != node.life()) {
      count.life = node.life();
      count.installs = 0;
      count.begun = 0;
      count.fetchedIndex = 0;
    }
    return count;
  }
}
