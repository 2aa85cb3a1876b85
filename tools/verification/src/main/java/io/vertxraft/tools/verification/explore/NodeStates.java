package io.vertxraft.tools.verification.explore;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.consensus.Mark;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.RoleKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Numbers the states of single {@link Node}s and their messages, and caches the result of each
 * event. As in {@link LocalStates}, a state is restored by replaying the events that first led to
 * it.
 */
final class NodeStates {
  /**
   * A state of one node.
   *
   * @param parent the state from which it was first reached, or -1 if that was by a start
   * @param event the event by which it was first reached
   * @param group the number of the log that holds only the first entry
   * @param committed the number of the log prefix that the node knows to be committed
   * @param seesAllUp whether its host takes all other nodes for up
   * @param discardable on a witness, the number of the log prefix that it may discard; otherwise 0
   */
  record State(
      int node,
      int parent,
      int event,
      NodeDisk disk,
      RoleKind role,
      long term,
      int log,
      int group,
      int committed,
      boolean isQuiescent,
      boolean seesAllUp,
      int discardable) {
    boolean isLeader() {
      return role == RoleKind.LEADER;
    }
  }

  /**
   * The result of an event.
   *
   * @param next the state that it leads to, or -1 if the event is not possible
   * @param sent the numbers of the messages sent
   * @param isNews whether the log, the commit index or the leadership has changed
   * @param failure the exception of the core, or null
   */
  record Step(int next, int[] sent, boolean isNews, String failure) {}

  private static final int[] NOTHING = {};

  private record Key(int node, long high, long low) {}

  private final Scope scope;
  private final LogTree logs;
  private final NodeFingerprints fingerprints;
  private final Set<Mark> marks = EnumSet.noneOf(Mark.class);
  private final Map<Key, Integer> stateNumbers = new HashMap<>();
  private final List<State> states = new ArrayList<>();
  private final Map<Transmission, Integer> messageNumbers = new HashMap<>();
  private final List<Transmission> messages = new ArrayList<>();
  private final List<Integer> receivers = new ArrayList<>();
  private final LongIntMap taken = new LongIntMap();
  private final List<Step> steps = new ArrayList<>();

  /** Per node, the instance that reached a new state last, which saves a replay. */
  private final Node[] newest;

  private final int[] newestState;

  NodeStates(Scope scope, LogTree logs) {
    this.scope = scope;
    this.logs = logs;
    this.fingerprints = new NodeFingerprints(scope);
    this.newest = new Node[scope.nodes().size()];
    this.newestState = new int[newest.length];
  }

  /** Returns the state of a node that has never run. */
  int first(int node) {
    return number(start(node, Node.firstDisk(scope, node), 0), node, -1, 0);
  }

  Step step(int state, int event) {
    long key = ((long) state << Integer.SIZE) | event;
    int known = taken.get(key);
    if (known >= 0) {
      return steps.get(known);
    }
    Step step = take(state, event);
    taken.put(key, steps.size());
    steps.add(step);
    return step;
  }

  private Step take(int number, int event) {
    State before = states.get(number);
    Node node = restore(number);
    try {
      if (!node.take(event, arrival(event))) {
        return new Step(-1, NOTHING, false, null);
      }
    } catch (IdleHost.UnconfirmedRead | ForeignRules.FalseReport e) {
      return new Step(number, NOTHING, false, e.getMessage());
    } catch (RuntimeException | AssertionError e) {
      return new Step(number, NOTHING, false, "the core failed: " + e);
    }
    int next = number(node, before.node(), NodeEvent.of(event).isRestart() ? -1 : number, event);
    State after = states.get(next);
    boolean isNews =
        after.log() != before.log()
            || after.discardable() != before.discardable()
            || after.committed() != before.committed()
            || after.isLeader() != before.isLeader();
    int[] sent = node.sent().stream().mapToInt(this::number).toArray();
    return new Step(next, sent, isNews, null);
  }

  private Transmission arrival(int event) {
    return NodeEvent.of(event) == NodeEvent.RECEIVE ? message(NodeEvent.argument(event)) : null;
  }

  private Node start(int node, NodeDisk disk, int applied) {
    return new Node(scope, scope.nodes().get(node), disk, applied, marks);
  }

  private Node restore(int number) {
    State at = states.get(number);
    Node node = newest[at.node()];
    if (node != null && newestState[at.node()] == number) {
      newest[at.node()] = null;
      return node;
    }
    Deque<Integer> events = new ArrayDeque<>();
    for (; at.parent() >= 0; at = states.get(at.parent())) {
      events.push(at.event());
    }
    node = start(at.node(), at.disk(), logs.length(at.committed()));
    for (int event : events) {
      node.take(event, arrival(event));
    }
    return node;
  }

  private int number(Node node, int position, int parent, int event) {
    int log = logs.of(node.disk().entries());
    Digest digest = node.fingerprint(fingerprints, log);
    Integer known =
        stateNumbers.putIfAbsent(new Key(position, digest.high(), digest.low()), states.size());
    if (known != null) {
      return known;
    }
    RaftCore core = node.core();
    newest[position] = node;
    newestState[position] = states.size();
    states.add(
        new State(
            position,
            parent,
            event,
            node.disk(),
            core.roleKind(),
            core.term(),
            log,
            logs.prefix(log, 1),
            logs.prefix(log, core.commitIndex() - node.disk().start()),
            core.quiescence().isQuiescent(),
            node.seesAllUp(),
            core.witnesses().isLocal() ? logs.prefix(log, core.witnesses().safeIndex()) : 0));
    return states.size() - 1;
  }

  private int number(Transmission message) {
    return messageNumbers.computeIfAbsent(
        message,
        added -> {
          messages.add(added);
          receivers.add(scope.nodes().indexOf(added.to()));
          return messages.size() - 1;
        });
  }

  State state(int number) {
    return states.get(number);
  }

  Transmission message(int number) {
    return messages.get(number);
  }

  int receiver(int message) {
    return receivers.get(message);
  }

  int size() {
    return states.size();
  }

  int stepsTaken() {
    return steps.size();
  }

  Set<Mark> marks() {
    return marks;
  }

  /** Describes a state in one line. */
  String text(int number) {
    State state = states.get(number);
    if (!state.disk().tenancy().hasReplica()) {
      return scope.nodes().get(state.node()) + " has no replica";
    }
    return format(
        "%s:%d is %s%s of term %d, commit %d, log %s%s",
        scope.nodes().get(state.node()),
        state.disk().incarnation(),
        state.isQuiescent() ? "quiescent " : "",
        state.role().name().toLowerCase(Locale.ROOT),
        state.term(),
        logs.length(state.committed()),
        state.disk().start() > 0 ? "after the import " : "",
        logs.text(state.log()));
  }
}
