package io.vertxraft.tools.verification.explore;

import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.testkit.impl.ChainHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Every log met so far, as a tree: a log is a number, its prefixes are its ancestors, and equal
 * logs have the same number. 0 is the empty log.
 */
final class LogTree {
  private record Key(int parent, long entryHash) {}

  private record Node(
      int parent,
      int index,
      long term,
      String value,
      byte command,
      MembershipEntry configuration) {}

  private final Map<Key, Integer> children = new HashMap<>();
  private final List<Node> nodes = new ArrayList<>(List.of(new Node(0, 0, 0, "", (byte) 0, null)));

  /** Returns the log with the given entries. */
  int of(List<LogEntry> entries) {
    int log = 0;
    for (LogEntry entry : entries) {
      int parent = log;
      log =
          children.computeIfAbsent(
              new Key(parent, ChainHash.entry(entry)), key -> add(parent, entry));
    }
    return log;
  }

  private int add(int parent, LogEntry entry) {
    byte command = entry.type() == EntryType.COMMAND ? entry.payload().get(0) : 0;
    MembershipEntry configuration =
        entry.type() == EntryType.CONFIGURATION ? MembershipCodec.decode(entry) : null;
    String value =
        entry.type() == EntryType.COMMAND
            ? "v" + (command - 1)
            : configuration == null ? "-" : text(configuration);
    nodes.add(new Node(parent, length(parent) + 1, entry.term(), value, command, configuration));
    return nodes.size() - 1;
  }

  /** Lists id and incarnation of each member; marks learners with ~ and outgoing voters with ^. */
  private static String text(MembershipEntry configuration) {
    StringJoiner text = new StringJoiner(",", "{", "}");
    for (MembershipEntry.Member member : configuration.members()) {
      String seat = member.seat() == MembershipEntry.Seat.VOTER ? "" : "~";
      text.add(seat + (member.outgoing() ? "^" : "") + member.id() + ":" + member.incarnation());
    }
    return text.toString();
  }

  /** Returns the first byte of the last entry if that is a command, otherwise 0. */
  byte command(int log) {
    return nodes.get(log).command;
  }

  /** Returns the last entry if that is a configuration, otherwise null. */
  MembershipEntry configuration(int log) {
    return nodes.get(log).configuration;
  }

  /** Returns the last configuration in a log that has one. */
  MembershipEntry inForce(int log) {
    int at = log;
    while (configuration(at) == null) {
      at = nodes.get(at).parent;
    }
    return configuration(at);
  }

  /** Returns the number of entries. */
  int length(int log) {
    return nodes.get(log).index;
  }

  /** Returns the first entries of a log; the whole log if it has no more than {@code length}. */
  int prefix(int log, long length) {
    int at = log;
    while (nodes.get(at).index > length) {
      at = nodes.get(at).parent;
    }
    return at;
  }

  boolean isPrefix(int prefix, int log) {
    return prefix(log, length(prefix)) == prefix;
  }

  /** Returns the first index at which two logs have entries of the same term that differ, or 0. */
  int mismatch(int one, int other) {
    int length = Math.min(length(one), length(other));
    int left = prefix(one, length);
    int right = prefix(other, length);
    int mismatch = 0;
    while (left != right) {
      if (nodes.get(left).term == nodes.get(right).term) {
        mismatch = nodes.get(left).index;
      }
      left = nodes.get(left).parent;
      right = nodes.get(right).parent;
    }
    return mismatch;
  }

  /** Returns the entries as term and value: {@code [1- 2v0]}. */
  String text(int log) {
    StringBuilder text = new StringBuilder();
    for (int at = log; at != 0; at = nodes.get(at).parent) {
      text.insert(
          0, (nodes.get(at).parent == 0 ? "" : " ") + nodes.get(at).term + nodes.get(at).value);
    }
    return "[" + text + "]";
  }
}
