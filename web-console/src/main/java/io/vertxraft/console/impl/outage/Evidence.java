package io.vertxraft.console.impl.outage;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.impl.event.EventCodes;
import io.vertxraft.impl.quorum.VoterSets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * All events in causal order, and what the reader knows of the present. The events are indexed,
 * because each of hundreds of outages looks up dozens of periods.
 */
final class Evidence {
  private static final Comparator<RaftEvent> BY_PROGRESS =
      Comparator.comparingLong(RaftEvent::getTerm)
          .thenComparingLong(RaftEvent::getCommitIndex)
          .thenComparingLong(RaftEvent::getTimeMs);

  private final List<RaftEvent> events;
  private final List<String> members;
  private final long nowMs;
  private final Collection<String> absent;
  private final Map<RaftEventType, List<RaftEvent>> byType = new EnumMap<>(RaftEventType.class);
  private final Map<String, List<RaftEvent>> byNode = new HashMap<>();
  private final Map<Long, List<RaftEvent>> byTerm = new HashMap<>();
  private final NavigableMap<Long, List<List<String>>> votersSince = new TreeMap<>();

  /** Indexes events that are sorted by time. */
  Evidence(List<RaftEvent> events, List<String> members, long nowMs, Collection<String> absent) {
    this.events = events;
    this.members = members;
    this.nowMs = nowMs;
    this.absent = absent;
    RaftEvent furthest = null;
    for (RaftEvent event : events) {
      byType.computeIfAbsent(event.getType(), type -> new ArrayList<>()).add(event);
      byNode.computeIfAbsent(event.getNodeId(), id -> new ArrayList<>()).add(event);
      byTerm.computeIfAbsent(event.getTerm(), term -> new ArrayList<>()).add(event);
      List<List<String>> voters = EventCodes.voters(event);
      if (!voters.isEmpty() && (furthest == null || BY_PROGRESS.compare(event, furthest) > 0)) {
        furthest = event;
        votersSince.put(event.getTimeMs(), voters);
      }
    }
  }

  List<RaftEvent> events() {
    return events;
  }

  long nowMs() {
    return nowMs;
  }

  /** Returns the members that are unavailable now, or null if the reader does not know them. */
  Collection<String> absent() {
    return absent;
  }

  /** Returns the events in an inclusive time range. */
  List<RaftEvent> during(long fromMs, long toMs) {
    return range(events, fromMs, toMs);
  }

  /** Returns the events of one type in an inclusive time range. */
  List<RaftEvent> of(RaftEventType type, long fromMs, long toMs) {
    return range(byType.getOrDefault(type, List.of()), fromMs, toMs);
  }

  /** Returns the events of one member in an inclusive time range. */
  List<RaftEvent> by(String nodeId, long fromMs, long toMs) {
    return range(byNode.getOrDefault(nodeId, List.of()), fromMs, toMs);
  }

  List<RaftEvent> ofTerm(long term) {
    return byTerm.getOrDefault(term, List.of());
  }

  /** Returns the voters at a time, according to the most advanced member that recorded them. */
  VoterSets votersAt(long timeMs) {
    Map.Entry<Long, List<List<String>>> recorded = votersSince.floorEntry(timeMs);
    List<List<String>> sets = recorded == null ? List.of(members) : recorded.getValue();
    return new VoterSets(sets, sets.get(sets.size() - 1));
  }

  private static List<RaftEvent> range(List<RaftEvent> sorted, long fromMs, long toMs) {
    int from = leading(sorted, event -> event.getTimeMs() < fromMs);
    int to = leading(sorted, event -> event.getTimeMs() <= toMs);
    return sorted.subList(from, Math.max(from, to));
  }

  /** Returns the length of the prefix that satisfies a condition, by binary search. */
  private static int leading(List<RaftEvent> sorted, Predicate<RaftEvent> condition) {
    int low = 0;
    int high = sorted.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (condition.test(sorted.get(middle))) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
