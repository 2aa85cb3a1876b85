package io.vertxraft.tools.verification.explore;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.tools.verification.explore.Exchange.Fault;
import io.vertxraft.tools.verification.explore.Exchange.Move;
import io.vertxraft.tools.verification.explore.Exchange.Outcome;
import java.util.Arrays;
import java.util.Set;

/**
 * Searches all sequences of {@link Exchange}s within a {@link Scope}, breadth first, and checks the
 * {@link GroupRules} after every message. It covers bootstrap, restore, disk loss, membership
 * changes, and the quiescence and deletion of replicas.
 *
 * <p>These take too many messages to try every order of them, as {@link Explorer} does for fixed
 * voters. This search instead bounds how often the network departs from orderly delivery within a
 * partition. Partitions and the timers of leaders have no bound.
 *
 * <p>States that differ only in the fields listed in {@code NodeFingerprints} count as one, and so
 * does a state that was already reached with more of one budget left.
 */
final class ExchangeSearch {
  private static final int PROGRESS_EVERY = 100_000;
  private static final int SETTLE_ROUNDS = 8;
  private static final Limit[] LIMITS = Limit.values();

  private final Scope scope;
  private final Explorer.Progress progress;
  private final Exchange exchange;
  private final int everybody;
  private final VisitedStates visited = new VisitedStates();
  private final StateQueue waiting = new StateQueue();
  private final int[] start;
  private final int[] current;
  private final int[] afterRound;
  private long transitions;

  private int depth;
  private String violation;

  ExchangeSearch(Scope scope, Explorer.Progress progress) {
    this.scope = scope;
    this.progress = progress;
    this.exchange = new Exchange(scope);
    this.everybody = (1 << scope.nodes().size()) - 1;
    this.start = exchange.first();
    this.current = new int[start.length];
    this.afterRound = new int[start.length];
  }

  Result run() {
    switch (scope.start()) {
      case EMPTY -> {}
      case IMPORTED -> startAllButTheLast();
      case IDLE -> establish();
      case DIVERGENT -> diverge();
    }
    exchange.setBudgets(start, scope.budgets());
    exchange.milestones().clear();
    add(start, 0, 0, 0);
    while (!isOver() && waiting.poll(current)) {
      for (int node = 0; node < scope.nodes().size(); node++) {
        expand(node);
      }
    }
    NodeStates nodes = exchange.nodes();
    return new Result(
        visited.size(),
        transitions,
        depth,
        !isOver(),
        nodes.size(),
        nodes.stepsTaken(),
        nodes.marks(),
        violation);
  }

  Set<Milestone> milestones() {
    return exchange.milestones();
  }

  private boolean mayQuiesce() {
    return scope.hosting() == Hosting.QUIESCENCE;
  }

  private boolean isOver() {
    return violation != null || visited.size() >= scope.states();
  }

  /** Lets the first node bootstrap the group and complete the setup, without any fault. */
  private void establish() {
    for (NodeEvent event : new NodeEvent[] {NodeEvent.HANDSHAKE, NodeEvent.AGE}) {
      for (int node = 0; node < scope.nodes().size(); node++) {
        prepare(node, event.code());
      }
    }
    prepare(0, NodeEvent.TIME_OUT.code());
    for (int change = 0; change <= scope.setup().size(); change++) {
      for (int round = 0; round < SETTLE_ROUNDS; round++) {
        prepare(0, (mayQuiesce() ? NodeEvent.ROUND : NodeEvent.TICK).code());
      }
      if (change < scope.setup().size()) {
        prepare(0, NodeEvent.CHANGE.code(change));
      }
    }
    if (!exchange.nodes().state(start[0]).isLeader()) {
      throw new IllegalStateException("the setup elected no leader in " + scope);
    }
  }

  /** Completes the handshakes among all nodes except the last. */
  private void startAllButTheLast() {
    for (int node = 0; node < scope.nodes().size() - 1; node++) {
      prepare(Move.of(node, NodeEvent.HANDSHAKE.code(), everybody >> 1, 0));
      prepare(Move.of(node, NodeEvent.AGE.code(), 1 << node, 0));
    }
  }

  /** The leader a appends a command alone. Then b is elected by c, and restarts at once. */
  private void diverge() {
    establish();
    prepare(Move.of(0, NodeEvent.PROPOSE.code(), 1, 0));
    Move election = Move.of(1, NodeEvent.TIME_OUT.code(), everybody - 1, 0);
    exchange.run(start, election);
    int messages = exchange.messages();
    for (int position = 1; position < messages; position++) {
      Move cut = election.with(Fault.CUT, position);
      exchange.run(start, cut);
      if (exchange.nodes().state(exchange.next()[1]).isLeader()) {
        prepare(cut);
        prepare(Move.of(1, NodeEvent.RESTART.code(), 2, 0));
        return;
      }
    }
    throw new IllegalStateException("the setup elected no second leader in " + scope);
  }

  private void prepare(int node, int event) {
    int heard = exchange.nodes().state(start[node]).isLeader() && !mayQuiesce() ? everybody : 0;
    prepare(Move.of(node, event, everybody, heard));
  }

  private void prepare(Move move) {
    Outcome outcome = exchange.run(start, move);
    if (outcome == Outcome.VIOLATION) {
      throw new IllegalStateException("the setup failed: " + exchange.violation());
    }
    if (outcome == Outcome.REACHED) {
      System.arraycopy(exchange.next(), 0, start, 0, start.length);
    }
  }

  private void expand(int node) {
    boolean leads = exchange.nodes().state(current[node]).isLeader();
    if (leads && mayQuiesce()) {
      inEveryPartition(node, NodeEvent.PROPOSE.code(), 0);
      inEveryPartition(node, NodeEvent.ROUND.code(), 0);
      inEveryPartition(node, NodeEvent.READ.code(), 0);
      alone(node, NodeEvent.PAUSE);
    } else if (leads) {
      inEveryPartition(node, NodeEvent.DESTROY.code(), 0);
      inEveryPartition(node, NodeEvent.PROPOSE.code(), 0);
      for (int heard = 1 << node; heard <= everybody; heard = (heard + 1) | (1 << node)) {
        afterRound(node, heard);
      }
    } else {
      inEveryPartition(node, NodeEvent.TIME_OUT.code(), 0);
      alone(node, NodeEvent.AGE);
    }
    expandHost(node);
    inEveryPartition(node, NodeEvent.HANDSHAKE.code(), 0);
    alone(node, NodeEvent.RESTART);
    alone(node, NodeEvent.RESTART_APPLIED);
    if (allows(Limit.RESTARTS) && allows(Limit.HANDSHAKES)) {
      // Only a handshake reveals a commit index that ends before the entry that has committed it.
      follow(Move.of(node, NodeEvent.RESTART_APPLIED.code(1), 1 << node, 0));
    }
    alone(node, NodeEvent.LOSE_DISK);
    for (int slot = 0; slot < Exchange.HELD_MAX; slot++) {
      int message = exchange.held(current, slot);
      if (message >= 0 && exchange.nodes().receiver(message) == node) {
        inEveryPartition(node, NodeEvent.RECEIVE.code(slot), 0);
      }
    }
  }

  private void expandHost(int node) {
    if (scope.hosting() == Hosting.REPLICAS) {
      inEveryPartition(node, NodeEvent.AUDIT.code(), 0);
    } else if (mayQuiesce()) {
      inEveryPartition(node, NodeEvent.WAKE.code(), 0);
      for (int other = 0; other < scope.nodes().size(); other++) {
        if (other != node) {
          inEveryPartition(node, NodeEvent.TOGGLE.code(other), 0);
          inEveryPartition(node, NodeEvent.SUSPECT_RESTART.code(other), 0);
        }
      }
    }
  }

  /** Tries the events of a leader that depend on which followers have answered its heartbeats. */
  private void afterRound(int leader, int heard) {
    if (exchange.runRound(current, leader, heard) == Outcome.VIOLATION) {
      violation = exchange.violation() + trace(Move.of(leader, NodeEvent.TICK.code(), 0, heard));
      return;
    }
    System.arraycopy(exchange.next(), 0, afterRound, 0, afterRound.length);
    inEveryPartition(leader, NodeEvent.TICK.code(), heard);
    for (int request = 0; request < scope.requests().size(); request++) {
      inEveryPartition(leader, NodeEvent.CHANGE.code(scope.setup().size() + request), heard);
    }
  }

  private boolean allows(Limit limit) {
    return limit == null || limit.left(exchange.budgets(current)) > 0;
  }

  private void alone(int node, NodeEvent event) {
    if (allows(event.limit())) {
      follow(Move.of(node, event.code(), 1 << node, 0));
    }
  }

  private void inEveryPartition(int node, int event, int heard) {
    if (allows(NodeEvent.of(event).limit())) {
      for (int set = 1 << node; set <= everybody; set = (set + 1) | (1 << node)) {
        withEveryFault(Move.of(node, event, set, heard));
      }
    }
  }

  private void withEveryFault(Move move) {
    follow(move);
    int messages = exchange.messages();
    for (int position = 0; position < messages; position++) {
      // A cut before the first message equals a partition that holds the node alone.
      if (position > 0 && allows(Limit.CUTS)) {
        follow(move.with(Fault.CUT, position));
      }
      if (allows(Limit.DELAYS)) {
        follow(move.with(Fault.DELAY, position));
      }
      if (allows(Limit.DUPLICATES)) {
        follow(move.with(Fault.DUPLICATE, position));
      }
    }
  }

  private void follow(Move move) {
    if (isOver()) {
      return;
    }
    switch (exchange.runEvent(move.heard() == 0 ? current : afterRound, move)) {
      case REACHED -> {
        transitions++;
        add(exchange.next(), waiting.number(), move.pack(), waiting.depth() + 1);
      }

      case VIOLATION -> violation = exchange.violation() + trace(move);
      case IMPOSSIBLE -> {}
    }
  }

  /** Adds a state unless it is known, with the same budgets or with more of one budget. */
  private void add(int[] state, int parent, int move, int stateDepth) {
    Digest digest = new Digest();
    for (int at = 0; at < exchange.budgetsAt(); at++) {
      digest.add(state[at]);
    }
    long budgets = exchange.budgets(state);
    if (isKnown(digest, budgets)) {
      return;
    }
    for (Limit limit : LIMITS) {
      for (int more = limit.left(scope.budgets()) - limit.left(budgets); more > 0; more--) {
        if (isKnown(digest, limit.add(budgets, more))) {
          return;
        }
      }
    }
    visited.add(digest.high() + ChainHash.mix(budgets), digest.low(), parent, move);
    depth = stateDepth;
    waiting.add(visited.size() - 1, depth, state, state.length);
    if (visited.size() % PROGRESS_EVERY == 0) {
      progress.reached(visited.size(), transitions, depth, waiting.size());
    }
  }

  private boolean isKnown(Digest digest, long budgets) {
    return visited.contains(digest.high() + ChainHash.mix(budgets), digest.low());
  }

  /** Describes the start state and the exchanges that lead to a violation by {@code last}. */
  private String trace(Move last) {
    StringBuilder text = new StringBuilder(format("%n  0. start"));
    for (int node = 0; node < scope.nodes().size(); node++) {
      text.append(format("%n       => %s", exchange.nodes().text(start[node])));
    }
    int[] path = visited.pathTo(waiting.number());
    int[] state = start;
    for (int i = 0; i <= path.length; i++) {
      Move move = i < path.length ? Move.unpack(path[i]) : last;
      text.append(format("%n%3d. %s", i + 1, exchange.describe(state, move)));
      state = Arrays.copyOf(exchange.next(), state.length);
    }
    depth = path.length + 1;
    return text.toString();
  }
}
