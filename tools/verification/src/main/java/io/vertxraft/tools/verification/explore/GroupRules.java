package io.vertxraft.tools.verification.explore;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.Configuration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The safety properties of an {@link ExchangeSearch}, and the history that they need. Nodes forget
 * when they lose their disks; the history does not. A group is identified by its first log entry,
 * which holds the group identity.
 *
 * <p>The search checks these properties after every message, together with the core's own
 * invariants:
 *
 * <ul>
 *   <li><b>One group.</b> At most one group identity commits entries in a deployment.
 *   <li><b>Committed entries stay.</b> All nodes commit prefixes of one log, no node truncates an
 *       entry that was committed in its term or earlier, and every leader holds all entries that
 *       were committed up to its term.
 *   <li><b>Election safety and log matching</b> hold within a group.
 *   <li><b>No healthy member is reported as foreign</b>, by the filter for other groups or by the
 *       startup handshake.
 * </ul>
 */
final class GroupRules {
  private record Commit(long term, int log) {}

  private record Leadership(int group, long term, long incarnation) {}

  /**
   * The history of a deployment.
   *
   * @param commits the longest log that was first committed in each term, in order
   */
  private record History(List<Commit> commits, Set<Leadership> leaders) {
    int committedUpTo(long term) {
      int log = 0;
      for (Commit commit : commits) {
        log = commit.term() <= term ? commit.log() : log;
      }
      return log;
    }
  }

  private final Scope scope;
  private final NodeStates nodes;
  private final LogTree logs;
  private final Map<History, Integer> numbers = new HashMap<>();
  private final List<History> histories = new ArrayList<>();
  private String violation;

  GroupRules(Scope scope, NodeStates nodes, LogTree logs) {
    this.scope = scope;
    this.nodes = nodes;
    this.logs = logs;
    number(new History(List.of(), Set.of()));
  }

  private int number(History history) {
    return numbers.computeIfAbsent(
        history,
        added -> {
          histories.add(added);
          return histories.size() - 1;
        });
  }

  /** Returns the longest log that is committed in a history. */
  int committed(int history) {
    return histories.get(history).committedUpTo(Long.MAX_VALUE);
  }

  /** Returns the property that the last call of {@link #after} found violated. */
  String violation() {
    return violation;
  }

  /**
   * Checks a step of one node.
   *
   * @param state the states of all nodes after the step
   * @param before the state of the node before the step
   * @return the number of the history that includes the step, or -1 if a property is violated
   */
  int after(int number, int[] state, NodeStates.State before) {
    NodeStates.State node = nodes.state(state[before.node()]);
    History history = histories.get(number);
    violation = electionSafety(history, node);
    violation = violation != null ? violation : commitSafety(history, node);
    violation = violation != null ? violation : truncation(history, before, node);
    if (violation != null) {
      return -1;
    }
    History next = extended(history, node);
    for (int other = 0; violation == null && other < scope.nodes().size(); other++) {
      NodeStates.State peer = nodes.state(state[other]);
      violation = leaderCompleteness(next, peer);
      violation = violation != null ? violation : logMatching(node, peer);
      violation = violation != null ? violation : continuedState(next, state, peer);
    }
    if (violation != null) {
      return -1;
    }
    return next == history ? number : number(next);
  }

  private History extended(History history, NodeStates.State node) {
    History next = history;
    if (node.isLeader() && !history.leaders().contains(leadership(node))) {
      Set<Leadership> leaders = new HashSet<>(history.leaders());
      leaders.add(leadership(node));
      next = new History(next.commits(), leaders);
    }
    if (logs.length(node.committed()) > logs.length(history.committedUpTo(Long.MAX_VALUE))) {
      List<Commit> commits = new ArrayList<>(history.commits());
      commits.removeIf(commit -> commit.term() >= node.term());
      commits.add(new Commit(node.term(), node.committed()));
      next = new History(commits, next.leaders());
    }
    return next;
  }

  private Leadership leadership(NodeStates.State node) {
    return new Leadership(node.group(), node.term(), node.disk().incarnation());
  }

  private int group(int log) {
    return logs.prefix(log, 1);
  }

  private String name(NodeStates.State node) {
    return scope.nodes().get(node.node());
  }

  private String electionSafety(History history, NodeStates.State node) {
    if (!node.isLeader()) {
      return null;
    }
    Leadership own = leadership(node);
    for (Leadership other : history.leaders()) {
      if (other.term() == own.term() && other.group() == own.group() && !other.equals(own)) {
        return format(
            "election safety: %s is the second leader of term %d", name(node), own.term());
      }
    }
    return null;
  }

  private String commitSafety(History history, NodeStates.State node) {
    int committed = history.committedUpTo(Long.MAX_VALUE);
    if (logs.isPrefix(node.committed(), committed) || logs.isPrefix(committed, node.committed())) {
      return null;
    }
    return format(
        "%s: %s commits %s, but committed was %s",
        group(committed) == node.group() ? "state machine safety" : "second group",
        name(node),
        logs.text(node.committed()),
        logs.text(committed));
  }

  private String truncation(History history, NodeStates.State before, NodeStates.State node) {
    if (before.disk().incarnation() != node.disk().incarnation()
        || !node.disk().tenancy().hasReplica()
        || logs.isPrefix(before.log(), node.log())) {
      return null;
    }
    // A leader of an earlier term may replace entries that were only committed in a later one.
    int held = history.committedUpTo(node.term());
    while (!logs.isPrefix(held, before.log())) {
      held = logs.prefix(held, logs.length(held) - 1);
    }
    return logs.isPrefix(held, node.log())
        ? null
        : format(
            "committed entries lost: %s replaces %s by %s",
            name(node), logs.text(held), logs.text(node.log()));
  }

  private String leaderCompleteness(History history, NodeStates.State node) {
    int committed = node.isLeader() ? history.committedUpTo(node.term()) : 0;
    return committed == 0
            || logs.isPrefix(committed, node.log())
            || group(committed) != node.group()
        ? null
        : format(
            "leader completeness: %s leads term %d with %s, but committed was %s",
            name(node), node.term(), logs.text(node.log()), logs.text(committed));
  }

  /**
   * No minority of the committed voters includes all data members that hold what a witness may
   * discard. A member that has lost its disk is part of that minority.
   */
  private String continuedState(History history, int[] state, NodeStates.State witness) {
    if (witness.discardable() == 0) {
      return null;
    }
    List<NodeStates.State> all =
        IntStream.range(0, scope.nodes().size()).mapToObj(at -> nodes.state(state[at])).toList();
    Configuration configuration =
        logs.inForce(history.committedUpTo(Long.MAX_VALUE)).configuration();
    List<String> holders =
        all.stream()
            .filter(
                node ->
                    logs.isPrefix(witness.discardable(), node.log())
                        || Node.hasLostDisk(node.disk()))
            .map(this::name)
            .filter(id -> !Scope.isWitness(id))
            .toList();
    boolean survives =
        Stream.of(configuration.voters(), configuration.outgoing())
            .anyMatch(
                half -> half.stream().filter(holders::contains).count() > (half.size() - 1) / 2);
    return survives || !configuration.isVoter(name(witness))
        ? null
        : format(
            "continued state: %s may discard %s, which in %s only %s hold",
            name(witness), logs.text(witness.discardable()), configuration, holders);
  }

  private String logMatching(NodeStates.State one, NodeStates.State other) {
    int index = one.group() == other.group() ? logs.mismatch(one.log(), other.log()) : 0;
    return index == 0
        ? null
        : format(
            "log matching: %s has %s and %s has %s, which differ although index %d has one term",
            name(one), logs.text(one.log()), name(other), logs.text(other.log()), index);
  }
}
