package io.vertxraft.runtime.peers;

import io.vertxraft.spi.PeerAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The memberships that peers have reported from their logs. A member whose own log is behind needs
 * them to find a leader that has moved or was added meanwhile. Confined to the node's context.
 */
final class ReportedMembers {
  private record Report(long index, List<PeerAddress> members) {}

  private final Map<String, Report> byPeer = new TreeMap<>();

  /**
   * Records the members that a peer lists, except that peer, which has answered where it is.
   *
   * @param index the log index of its committed membership
   */
  void put(String peer, long index, List<PeerAddress> members) {
    List<PeerAddress> others = members.stream().filter(m -> !m.nodeId().equals(peer)).toList();
    byPeer.put(peer, new Report(index, others));
  }

  void clear() {
    byPeer.clear();
  }

  /** Returns the latest address of each member in the reports beyond a log index, by id. */
  Map<String, PeerAddress> after(long index) {
    Map<String, PeerAddress> latest = new TreeMap<>();
    byPeer.values().stream()
        .filter(report -> report.index > index)
        .sorted(Comparator.comparingLong(Report::index))
        .forEach(report -> report.members.forEach(member -> latest.put(member.nodeId(), member)));
    return latest;
  }

  /** Returns the latest address of each member in any report, by id. */
  Map<String, PeerAddress> all() {
    return after(-1);
  }
}
