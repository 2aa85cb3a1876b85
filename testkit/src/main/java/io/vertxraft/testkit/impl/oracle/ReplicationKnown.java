package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A precondition of Commit Safety (I7, §5.3): a leader's match index was acknowledged by the
 * follower to this leader in this term. An acknowledgement from another term may cover truncated
 * entries. That causes harm only when it decides a commit, but this check detects it immediately.
 */
public final class ReplicationKnown implements Oracle {
  private final OracleContext context;

  /** The latest acknowledgement, by member and leader. */
  private final Map<String, Map<String, Confirmed>> confirmed = new HashMap<>();

  private final PerNode<PerNode.LastSeen> seen = PerNode.numbers();

  /** Creates the oracle for a run. */
  public ReplicationKnown(OracleContext context) {
    this.context = context;
  }

  private static final class Confirmed {
    long term;
    long index;
  }

  @Override
  public String id() {
    return "I7";
  }

  @Override
  public void sent(NodeProbe from, String to, Message message) {
    if (message instanceof AppendEntriesReply reply && reply.accepted()) {
      confirmed(of(from.nodeId(), to), reply.term(), reply.matchIndex());
    } else if (message instanceof InstallSnapshotReply reply && reply.installed()) {
      confirmed(of(from.nodeId(), to), reply.term(), reply.lastIndex());
    }
  }

  private static void confirmed(Confirmed last, long term, long index) {
    if (term > last.term) {
      last.term = term;
      last.index = 0;
    }
    if (term == last.term) {
      last.index = Math.max(last.index, index);
    }
  }

  private Confirmed of(String follower, String leader) {
    return confirmed
        .computeIfAbsent(follower, id -> new HashMap<>())
        .computeIfAbsent(leader, id -> new Confirmed());
  }

  @Override
  public void afterTurn(NodeProbe node) {
    if (!node.isLeader()) {
      return;
    }
    // Match indexes only grow within a term, so an unchanged sum means no change.
    List<NodeProbe> others = context.nodes();
    if (seen.of(node).changesTo(node.term() + node.matchSum(others))) {
      others.forEach(other -> check(node, other.nodeId(), node.matchIndex(other.nodeId())));
    }
  }

  private void check(NodeProbe leader, String follower, long matchIndex) {
    Confirmed last = of(follower, leader.nodeId());
    boolean confirmed = last.term == leader.term() && last.index >= matchIndex;
    // The follower may have advanced to a term that this leader does not know yet.
    if (matchIndex > 0 && !confirmed && last.term <= leader.term()) {
      throw context.violation(
          id(),
          "%s leads term %d and assumes that %s matches up to index %d, but that"
              + " follower acknowledged %d in term %d",
          leader.nodeId(),
          leader.term(),
          follower,
          matchIndex,
          last.index,
          last.term);
    }
  }
}
