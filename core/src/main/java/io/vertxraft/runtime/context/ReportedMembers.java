package io.vertxraft.runtime.context;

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

  /** Records the members that a peer lists, and the log index of its committed membership. */
  void put(String peer, long index, List<PeerAddress> members) {
    byPeer.put(peer, new Report(index, members));
  }

  void clear() {
    byPeer.clear();
  }

  /**
   * Adds the members that the local log lacks, and the addresses of the latest membership.
   *
   * @param recorded the local log's address of each member, by id
   * @param index the index of that membership
   */
  void addTo(Map<String, PeerAddress> recorded, long index) {
    List<Report> latestFirst =
        byPeer.values().stream().sorted(Comparator.comparing(Report::index).reversed()).toList();
    for (Report report : latestFirst) {
      report.members.forEach(member -> recorded.putIfAbsent(member.nodeId(), member));
    }
    if (!latestFirst.isEmpty() && latestFirst.get(0).index > index) {
      latestFirst.get(0).members.forEach(member -> recorded.put(member.nodeId(), member));
    }
  }
}
