package io.vertxraft.tools.verification.explore;

import static io.vertxraft.impl.text.Text.format;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The deployment, start state and bounds of an {@link ExchangeSearch}.
 *
 * @param nodes the ids of all nodes; {@code w} is a witness
 * @param initial the initial members, which every node has in its options
 * @param hosting the part of a host that is modelled
 * @param start the state in which the search starts
 * @param setup membership requests that an established group completes before the search
 * @param requests membership requests that the search may submit to any leader
 * @param budgets the packed {@link Limit}s
 * @param states the number of states at which the search stops
 */
record Scope(
    List<String> nodes,
    List<String> initial,
    Hosting hosting,
    Start start,
    List<Change> setup,
    List<Change> requests,
    long budgets,
    int states) {

  private static final int STATES_DEFAULT = 30_000_000;

  /** Returns a scope of empty nodes without any budget. Each letter is a node. */
  static Scope empty(String nodes, String initial) {
    return new Scope(
        ids(nodes),
        ids(initial),
        Hosting.NONE,
        Start.EMPTY,
        List.of(),
        List.of(),
        0,
        STATES_DEFAULT);
  }

  /** Returns whether a node runs as a witness. */
  static boolean isWitness(String node) {
    return node.equals("w");
  }

  private static List<String> ids(String letters) {
    return letters.chars().mapToObj(Character::toString).toList();
  }

  /** Returns this scope with a group that has bootstrapped and completed the given requests. */
  Scope establishedWith(String... changes) {
    return new Scope(
        nodes, initial, hosting, Start.IDLE, parse(changes), requests, budgets, states);
  }

  /** Returns this scope with another start state. */
  Scope from(Start other) {
    return new Scope(nodes, initial, hosting, other, setup, requests, budgets, states);
  }

  /** Returns this scope with the requests that the search may submit. */
  Scope requesting(String... changes) {
    return new Scope(nodes, initial, hosting, start, setup, parse(changes), budgets, states);
  }

  /** Returns this scope with members that are replicas of hosts. */
  Scope hosted(Hosting part) {
    return new Scope(nodes, initial, part, start, setup, requests, budgets, states);
  }

  private static List<Change> parse(String... changes) {
    return Arrays.stream(changes).map(Change::new).toList();
  }

  /**
   * Returns this scope with other bounds.
   *
   * @param bounds of the form {@code name=number}, separated by spaces
   * @throws IllegalArgumentException if a name is unknown or a number is out of range
   */
  Scope with(String bounds) {
    Scope scope = this;
    for (String bound : bounds.split(" ", -1)) {
      scope = scope.with(ExplorerMain.name(bound), ExplorerMain.number(bound));
    }
    return scope;
  }

  private Scope with(String name, int value) {
    if (name.equals("states")) {
      Bounds.check(name, value, 1, VisitedStates.MAX);
      return new Scope(nodes, initial, hosting, start, setup, requests, budgets, value);
    }
    for (Limit limit : limits()) {
      if (limit.key().equals(name)) {
        Bounds.check(name, value, 0, max(limit));
        long changed = limit.add(budgets, value - limit.left(budgets));
        return new Scope(nodes, initial, hosting, start, setup, requests, changed, states);
      }
    }
    throw new IllegalArgumentException(
        format(
            "unknown bound %s; use one of %s, or states",
            name, limits().stream().map(Limit::key).toList()));
  }

  private List<Limit> limits() {
    return Arrays.stream(Limit.values()).filter(limit -> limit.appliesTo(hosting)).toList();
  }

  /** Delays and duplicates share the slots for messages that are held back. */
  private int max(Limit limit) {
    return switch (limit) {
      case DELAYS -> Exchange.HELD_MAX - Limit.DUPLICATES.left(budgets);
      case DUPLICATES -> Exchange.HELD_MAX - Limit.DELAYS.left(budgets);
      default -> Bounds.COUNT_MAX;
    };
  }

  /** Returns the request at a position, counting those of the setup first. */
  Change change(int position) {
    return position < setup.size() ? setup.get(position) : requests.get(position - setup.size());
  }

  /** Returns whether {@code count} initial members are a majority of them. */
  boolean isInitialMajority(int count) {
    return count * 2 > initial.size();
  }

  @Override
  public String toString() {
    return format(
        "nodes %s, initial members %s, %s, requests %s, %s states=%d",
        nodes,
        initial,
        start == Start.IDLE ? start.text() + " " + setup : start.text(),
        requests,
        limits().stream()
            .map(limit -> limit.key() + "=" + limit.left(budgets))
            .collect(Collectors.joining(" ")),
        states);
  }
}
