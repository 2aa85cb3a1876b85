package io.vertxraft.peer.impl;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.LogEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits an AppendEntries into parts that fit the receiver's size limit. The follower handles and
 * acknowledges each part as an ordinary AppendEntries.
 */
final class AppendSplitter {
  private AppendSplitter() {}

  /**
   * Returns the parts in order.
   *
   * @param bytesMax the size limit of a part; a larger entry forms a part by itself
   */
  static List<AppendEntries> cut(AppendEntries append, long bytesMax) {
    List<AppendEntries> parts = new ArrayList<>();
    List<LogEntry> entries = append.entries();
    int from = 0;
    while (from < entries.size()) {
      int to = from + 1;
      long bytes = MessageSizes.APPEND_OVERHEAD_BYTES + MessageSizes.bytesMax(entries.get(from));
      while (to < entries.size() && (bytes += MessageSizes.bytesMax(entries.get(to))) <= bytesMax) {
        to++;
      }
      long prev = append.prevLogIndex() + from;
      parts.add(
          new AppendEntries(
              append.term(),
              prev,
              append.termAt(prev),
              append.leaderCommit(),
              entries.subList(from, to),
              append.termIdAt(prev)));
      from = to;
    }
    return parts;
  }
}
