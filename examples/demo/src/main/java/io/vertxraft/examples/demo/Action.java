package io.vertxraft.examples.demo;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** An action on the running demo, triggered by a key or a script. */
enum Action {
  KILL_LEADER('k', "kill the leader"),
  KILL_FOLLOWER('f', "kill a follower"),
  RESTART('r', "restart all dead members from their data"),
  CUT_LEADER('c', "partition the leader from the others"),
  HEAL('h', "heal network and disks"),
  ADD('a', "add a member to the group"),
  REMOVE('x', "remove the member that was added last"),
  DRAIN('d', "with --groups: drain a node, or undrain it"),
  LOAD_UP('+', "double the load"),
  LOAD_DOWN('-', "halve the load"),
  VERIFY('v', "check now that no acknowledged write is lost"),
  HELP('?', "show this help"),
  QUIT('q', "quit");

  private static final int LOAD_FIRST = 100;
  private static final int LOAD_LAST = 25;

  private final char key;
  private final String description;

  Action(char key, String description) {
    this.key = key;
    this.description = description;
  }

  /** Returns the help text. */
  String description() {
    return description;
  }

  /** Returns the writes per second after {@link #LOAD_UP} or {@link #LOAD_DOWN}. */
  int changeLoad(int rate) {
    if (this == LOAD_UP) {
      return Math.min(DemoOptions.LOAD_MAX, Math.max(LOAD_FIRST, rate * 2));
    }
    return rate / 2 < LOAD_LAST ? 0 : rate / 2;
  }

  /** The action of a key, upper or lower case. */
  static Optional<Action> ofKey(int key) {
    return Arrays.stream(values()).filter(a -> a.key == Character.toLowerCase(key)).findFirst();
  }

  /** All keys, for messages. */
  static String keys() {
    return Arrays.stream(values())
        .map(action -> String.valueOf(action.key))
        .collect(Collectors.joining(" "));
  }

  /** One line per key. */
  static String help() {
    return Arrays.stream(values())
        .map(action -> String.format(Locale.ROOT, "  %s  %s", action.key, action.description))
        .collect(Collectors.joining(System.lineSeparator()));
  }
}
