package io.vertxraft.tools.verification.explore;

import static io.vertxraft.impl.text.Text.format;

import java.util.Arrays;
import java.util.Set;

/**
 * One transition of an {@link ExchangeSearch}: an event at one node, followed by all messages that
 * it causes within one network partition, in the order of their sending. Messages that leave the
 * partition are lost. A fault may cut the exchange short or hold one message or its copy back.
 *
 * <p>A leader's timer and its answer to a membership request depend on which members have answered
 * recently, so a round of heartbeats to any set of nodes precedes these events.
 *
 * <p>A global state is a row of numbers: the state of each node, the history of {@link GroupRules},
 * the messages held back (-1 for none) and the budgets.
 */
final class Exchange {
  /** The most messages that can be held back. */
  static final int HELD_MAX = 2;

  /** An exchange of more messages is reported as endless. */
  private static final int MESSAGES_MAX = 255;

  /** The fate of the message at the position of a {@link Move}. */
  enum Fault {
    NONE,
    /** The message and all others in flight are lost. */
    CUT,
    /** The message is held back. */
    DELAY,
    /** The message is delivered, and a copy is held back. */
    DUPLICATE
  }

  /** How an exchange ended. */
  enum Outcome {
    REACHED,
    IMPOSSIBLE,

    VIOLATION
  }

  /**
   * A choice of the search.
   *
   * @param event the code of a {@link NodeEvent}; the argument of a delayed message is its slot
   * @param partition the nodes that reach each other, one bit each
   * @param heard the nodes that answer a leader's heartbeats just before the event; 0 for no round
   * @param position the message that the fault hits, counted from 0
   */
  record Move(int node, int event, int partition, int heard, Fault fault, int position) {
    static Move of(int node, int event, int partition, int heard) {
      return new Move(node, event, partition, heard, Fault.NONE, 0);
    }

    Move with(Fault newFault, int newPosition) {
      return new Move(node, event, partition, heard, newFault, newPosition);
    }

    int pack() {
      return node
          | partition << 3
          | heard << 8
          | fault.ordinal() << 13
          | position << 15
          | event << 23;
    }

    static Move unpack(int bits) {
      Fault fault = Fault.values()[(bits >> 13) & 3];
      return new Move(
          bits & 7, bits >>> 23, (bits >> 3) & 31, (bits >> 8) & 31, fault, (bits >> 15) & 255);
    }
  }

  private final Scope scope;
  private final NodeStates nodes;
  private final GroupRules rules;
  private final HostRules hostRules;
  private final int historyAt;
  private final int heldAt;
  private final int budgetsAt;
  private final int[] next;
  private final int[] queue = new int[2 * MESSAGES_MAX];
  private int queued;
  private Outcome outcome;
  private String violation;
  private StringBuilder trace;

  Exchange(Scope scope) {
    LogTree logs = new LogTree();
    this.scope = scope;
    this.nodes = new NodeStates(scope, logs);
    this.rules = new GroupRules(scope, nodes, logs);
    this.hostRules = new HostRules(scope, nodes, logs);
    this.historyAt = scope.nodes().size();
    this.heldAt = historyAt + 1;
    this.budgetsAt = heldAt + HELD_MAX;
    this.next = new int[budgetsAt + 2];
  }

  /** Returns the state in which no node has ever run, with the largest budgets. */
  int[] first() {
    int[] state = new int[next.length];
    Arrays.setAll(state, at -> at < historyAt ? nodes.first(at) : -1);
    state[historyAt] = 0;
    return state;
  }

  /** Runs a move from {@code state}; {@link #next} holds the result until the next call. */
  Outcome run(int[] state, Move move) {
    if (move.heard() == 0) {
      return runEvent(state, move);
    }
    return runRound(state, move.node(), move.heard()) == Outcome.REACHED
        ? runEvent(next, move)
        : outcome;
  }

  /** Runs only the round of heartbeats that precedes an event. */
  Outcome runRound(int[] state, int leader, int heard) {
    return runEvent(state, Move.of(leader, NodeEvent.HEARTBEATS.code(), heard, 0));
  }

  /** Runs a move without its round of heartbeats. */
  Outcome runEvent(int[] state, Move move) {
    System.arraycopy(state, 0, next, 0, next.length);
    outcome = Outcome.REACHED;
    flow(move);
    Arrays.sort(next, heldAt, budgetsAt);
    return outcome;
  }

  private void flow(Move move) {
    queued = 0;
    int event = move.event();
    spend(NodeEvent.of(event).limit());
    if (NodeEvent.of(event) == NodeEvent.RECEIVE) {
      int slot = heldAt + NodeEvent.argument(event);
      event = NodeEvent.RECEIVE.code(next[slot]);
      next[slot] = -1;
    }
    step(move.node(), event);
    for (int at = 0; at < queued && outcome == Outcome.REACHED; at++) {
      if (move.fault() == Fault.CUT && at == move.position()) {
        spend(Limit.CUTS);
        note("all messages in flight are lost", -1);
        return;
      }
      transmit(queue[at], move, at);
    }
  }

  private void transmit(int message, Move move, int position) {
    Fault fault = position == move.position() ? move.fault() : Fault.NONE;
    if (fault == Fault.DUPLICATE) {
      hold(message, Limit.DUPLICATES);
    }
    if (fault == Fault.DELAY) {
      hold(message, Limit.DELAYS);
    } else if (position == MESSAGES_MAX) {
      fail(format("endless exchange: more than %d messages follow one event", MESSAGES_MAX));
    } else if ((move.partition() & (1 << nodes.receiver(message))) != 0) {
      step(nodes.receiver(message), NodeEvent.RECEIVE.code(message));
    }
  }

  private void hold(int message, Limit limit) {
    spend(limit);
    next[next[heldAt] < 0 ? heldAt : heldAt + 1] = message;
    note("held back: ", message);
  }

  private void spend(Limit limit) {
    if (limit != null) {
      setBudgets(next, limit.add(budgets(next), -1));
    }
  }

  private void step(int node, int event) {
    if (NodeEvent.of(event) == NodeEvent.RECEIVE) {
      note("", NodeEvent.argument(event));
    }
    int before = next[node];
    NodeStates.Step step = nodes.step(before, event);
    if (step.failure() != null) {
      fail(scope.nodes().get(node) + ": " + step.failure());
    } else if (step.next() < 0) {
      outcome = Outcome.IMPOSSIBLE;

    } else {
      next[node] = step.next();
      System.arraycopy(step.sent(), 0, queue, queued, step.sent().length);
      queued += step.sent().length;
      if (step.isNews()) {
        next[historyAt] = rules.after(next[historyAt], next, nodes.state(before));
        if (next[historyAt] < 0) {
          fail(rules.violation());
        }
      }
      if (outcome == Outcome.REACHED && scope.hosting() != Hosting.NONE) {
        checkHosts(nodes.state(before));
      }
    }
  }

  private void checkHosts(NodeStates.State before) {
    String property = hostRules.check(next, before, rules.committed(next[historyAt]));
    if (property != null) {
      fail(property);
    }
  }

  private void fail(String property) {
    outcome = Outcome.VIOLATION;
    violation = property;
  }

  private void note(String text, int message) {
    if (trace != null) {
      trace.append(format("%n       %s%s", text, message < 0 ? "" : nodes.message(message)));
    }
  }

  /** Runs an exchange like {@link #run}, and describes its messages and the nodes it changed. */
  String describe(int[] state, Move move) {
    NodeEvent event = NodeEvent.of(move.event());
    trace = new StringBuilder(scope.nodes().get(move.node()) + ": " + event.text());
    if (event == NodeEvent.CHANGE) {
      trace.append(' ').append(scope.change(NodeEvent.argument(move.event())));
    } else if (event == NodeEvent.RESTART_APPLIED && NodeEvent.argument(move.event()) > 0) {
      trace.append(" that lacks the last committed entry");
    } else if (event == NodeEvent.TOGGLE || event == NodeEvent.SUSPECT_RESTART) {
      trace.append(' ').append(scope.nodes().get(NodeEvent.argument(move.event())));
    }
    run(state, move);
    for (int node = 0; node < historyAt; node++) {
      if (next[node] != state[node]) {
        note("=> " + nodes.text(next[node]), -1);
      }
    }
    String text = trace.toString();
    trace = null;
    return text;
  }

  int[] next() {
    return next;
  }

  /** Returns how many messages the last exchange sent. */
  int messages() {
    return queued;
  }

  String violation() {
    return violation;
  }

  NodeStates nodes() {
    return nodes;
  }

  /** Returns the message that is held back in a slot, or -1. */
  int held(int[] state, int slot) {
    return state[heldAt + slot];
  }

  Set<Milestone> milestones() {
    return hostRules.milestones();
  }

  long budgets(int[] state) {
    return ((long) state[budgetsAt] << Integer.SIZE) | Integer.toUnsignedLong(state[budgetsAt + 1]);
  }

  void setBudgets(int[] state, long budgets) {
    state[budgetsAt] = (int) (budgets >>> Integer.SIZE);
    state[budgetsAt + 1] = (int) budgets;
  }

  /** Returns the position of the budgets, which are the last two numbers of a state. */
  int budgetsAt() {
    return budgetsAt;
  }
}
