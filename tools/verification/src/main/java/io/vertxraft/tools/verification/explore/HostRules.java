package io.vertxraft.tools.verification.explore;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.tools.verification.explore.NodeStates.State;
import java.util.EnumSet;
import java.util.Set;

/**
 * The properties of hosted groups, which apply in addition to the {@link GroupRules}.
 *
 * <ul>
 *   <li><b>Quiescence</b>, with node liveness that may be arbitrarily wrong: a read is granted only
 *       after a quorum has answered a later round, and no quiescent group is stuck.
 *   <li><b>Replicas:</b> one is deleted only after a committed destruction or removal, and none is
 *       older than a tombstone of its node.
 * </ul>
 */
final class HostRules {
  private final Scope scope;
  private final NodeStates nodes;
  private final LogTree logs;
  private final Set<Milestone> milestones = EnumSet.noneOf(Milestone.class);

  HostRules(Scope scope, NodeStates nodes, LogTree logs) {
    this.scope = scope;
    this.nodes = nodes;
    this.logs = logs;
  }

  Set<Milestone> milestones() {
    return milestones;
  }

  /**
   * Checks a step of one node.
   *
   * @param state the states of all nodes after the step
   * @param before the state of the node before the step
   * @param committed the longest log that any node has committed
   * @return the violated property, or null
   */
  String check(int[] state, State before, int committed) {
    return scope.hosting() == Hosting.QUIESCENCE
        ? stuck(state)
        : lifecycle(before, nodes.state(state[before.node()]), committed);
  }

  /**
   * A group without any timer must be complete, unless a host will wake it: because its opinion of
   * another node is wrong, or because the hashes of the leaders differ.
   */
  private String stuck(int[] state) {
    State leader = null;
    for (int node = 0; node < scope.nodes().size(); node++) {
      State member = nodes.state(state[node]);
      if (!member.isQuiescent()) {
        return null;
      }
      leader = member.isLeader() ? member : leader;
    }
    if (leader == null) {
      // Every follower has a hash that the node of its former leader does not send.
      return null;
    }
    boolean willWake = false;
    State behind = null;
    for (int node = 0; node < scope.nodes().size(); node++) {
      State member = nodes.state(state[node]);
      willWake |= !member.seesAllUp() || member.term() != leader.term();
      behind = member.log() == leader.log() && member.committed() == leader.log() ? behind : member;
    }
    reached(Milestone.QUIESCENT_AND_BEHIND, behind != null);
    reached(Milestone.QUIESCENT_AFTER_ELECTION, behind == null && leader.term() > 1);
    reached(Milestone.QUIESCENT_AFTER_COMMAND, behind == null && holds(leader.log(), Node.COMMAND));
    return behind == null || willWake
        ? null
        : format("stuck: all members are quiescent, but %s is behind", name(behind));
  }

  private String lifecycle(State before, State after, int committed) {
    Tenancy old = before.disk().tenancy();
    Tenancy tenancy = after.disk().tenancy();
    if (tenancy.hasReplica()) {
      reached(Milestone.VOTES_AGAIN, tenancy.removal() > 0 && isVoter(after));
      return tenancy.admission() > tenancy.removal()
          ? null
          : format("resurrection: %s has a replica that is older than its tombstone", name(after));
    }
    if (!old.hasReplica() || tenancy.removal() == 0) {
      return null;
    }
    if (tenancy.removal() == Tenancy.DESTROYED) {
      reached(Milestone.DESTROYED_WHILE_OFFLINE, !holds(before.log(), Node.TERMINAL));
      return holds(committed, Node.TERMINAL)
          ? null
          : format("wrong deletion: %s ends a group without a committed end", name(after));
    }
    milestones.add(Milestone.DELETED);
    return isRemoved(before, committed)
        ? null
        : format(
            "wrong deletion: %s is deleted, but committed was %s",
            name(after), logs.text(committed));
  }

  /**
   * Returns whether a committed configuration after the admission omits a replica, and no later one
   * that is committed and in the replica's log lists it again.
   */
  private boolean isRemoved(State replica, int committed) {
    for (int log = committed;
        logs.length(log) > replica.disk().tenancy().admission();
        log = logs.prefix(log, logs.length(log) - 1)) {
      MembershipEntry configuration = logs.configuration(log);
      if (configuration != null) {
        if (!HostDecisions.members(configuration).contains(name(replica))) {
          return true;
        }
        if (logs.isPrefix(log, replica.log())) {
          return false;
        }
      }
    }
    return false;
  }

  private boolean isVoter(State replica) {
    MembershipEntry newest = logs.configuration(replica.committed());
    return newest != null
        && logs.length(replica.committed()) >= replica.disk().tenancy().admission()
        && newest.counts(name(replica), replica.disk().incarnation());
  }

  private boolean holds(int log, byte command) {
    for (int at = log; at != 0; at = logs.prefix(at, logs.length(at) - 1)) {
      if (logs.command(at) == command) {
        return true;
      }
    }
    return false;
  }

  private void reached(Milestone milestone, boolean isReached) {
    if (isReached) {
      milestones.add(milestone);
    }
  }

  private String name(State node) {
    return scope.nodes().get(node.node());
  }
}
