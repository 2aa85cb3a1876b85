package io.vertxraft.console.impl.outage;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftRole;
import io.vertxraft.impl.event.EventCodes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Corrects clock skew between members by causality: a vote precedes the election that it decides,
 * and the election precedes any member following the new leader. Clocks that satisfy these
 * constraints are not adjusted.
 */
final class MemberClocks {
  /** A correction also applies to this period before the election that revealed it. */
  private static final long BEFORE_MS = 5_000;

  private static final Comparator<RaftEvent> IN_ORDER =
      Comparator.comparingLong(RaftEvent::getTimeMs)
          .thenComparingLong(RaftEvent::getTerm)
          .thenComparingLong(RaftEvent::getCommitIndex)
          .thenComparing(RaftEvent::getNodeId)
          .thenComparingLong(RaftEvent::getNumber);

  /** The times of a member's participation in an election, by its own clock; 0 for none. */
  private static final class Part {
    private long votedMs;
    private long followedMs;
  }

  /** An election, as reported by its participants. */
  private static final class Election {
    private String winner;
    private long wonMs;

    /** The votes that decided it; null if the winner did not record them. */
    private List<String> votes;

    private final Map<String, Part> parts = new TreeMap<>();

    private Part part(String member) {
      return parts.computeIfAbsent(member, id -> new Part());
    }
  }

  private final String reader;

  /** The offsets to add to each member's clock, keyed by the local time from which they apply. */
  private final Map<String, TreeMap<Long, Long>> corrections = new TreeMap<>();

  private MemberClocks(String reader) {
    this.reader = reader;
  }

  /**
   * Returns the events in causal order, with their times converted to one member's clock.
   *
   * @param reader the member with the reference clock; null for any
   */
  static List<RaftEvent> inOrder(Collection<RaftEvent> events, String reader) {
    MemberClocks clocks = new MemberClocks(reader);
    elections(events).values().forEach(clocks::learn);
    List<RaftEvent> corrected = new ArrayList<>();
    for (RaftEvent event : events) {
      long difference = clocks.correction(event.getNodeId(), event.getTimeMs());
      corrected.add(new RaftEvent(event.toJson()).setTimeMs(event.getTimeMs() + difference));
    }
    corrected.sort(IN_ORDER);
    return corrected;
  }

  private static Map<Long, Election> elections(Collection<RaftEvent> events) {
    Map<Long, Election> elections = new TreeMap<>();
    for (RaftEvent event : events) {
      if (event.getType() == RaftEventType.ROLE_CHANGED && event.getRole() == RaftRole.LEADER) {
        Election election = elections.computeIfAbsent(event.getTerm(), term -> new Election());
        election.winner = event.getNodeId();
        election.wonMs = event.getTimeMs();
        election.votes = EventCodes.votes(event);
      }
    }
    for (RaftEvent event : events) {
      Election election = elections.get(event.getTerm());
      if (election == null || event.getNodeId().equals(election.winner)) {
        continue;
      }
      Part part = election.part(event.getNodeId());
      if (event.getType() == RaftEventType.VOTED && election.winner.equals(event.getPeerId())) {
        boolean isLate = election.votes != null && !election.votes.contains(event.getNodeId());
        // A late vote usually misses the win by milliseconds, unless the member was paused.
        part.votedMs = isLate && followsPause(event, events) ? 0 : event.getTimeMs();
      } else if (event.getType() == RaftEventType.LEADER_CHANGED
          && election.winner.equals(event.getLeaderId())
          && part.followedMs == 0) {
        part.followedMs = event.getTimeMs();
      }
    }
    return elections;
  }

  private static boolean followsPause(RaftEvent vote, Collection<RaftEvent> events) {
    return events.stream()
        .filter(event -> event.getType() == RaftEventType.PAUSED)
        .filter(pause -> pause.getNodeId().equals(vote.getNodeId()))
        .anyMatch(pause -> Math.abs(pause.getTimeMs() - vote.getTimeMs()) <= BEFORE_MS);
  }

  private void learn(Election election) {
    String winner = election.winner;
    if (!winner.equals(reader)) {
      // Calibrate the winner against the reader, or against a member with a known offset.
      election.parts.entrySet().stream()
          .filter(part -> part.getKey().equals(reader) || corrections.containsKey(part.getKey()))
          .min(Comparator.comparing(part -> !part.getKey().equals(reader)))
          .ifPresent(
              part -> {
                long known = correction(part.getKey(), election.wonMs);
                long votedMs = corrections.containsKey(winner) ? 0 : part.getValue().votedMs;
                long low = bound(votedMs, known - election.wonMs, Long.MIN_VALUE);
                long high =
                    bound(part.getValue().followedMs, known - election.wonMs, Long.MAX_VALUE);
                correct(winner, election.wonMs, low, high);
              });
    }
    long wonMs = election.wonMs + correction(winner, election.wonMs);
    election.parts.forEach(
        (member, part) -> {
          if (!member.equals(reader)) {
            long low = part.followedMs == 0 ? Long.MIN_VALUE : wonMs - part.followedMs;
            // A late vote may follow the win, so it bounds only a clock whose offset is still
            // unknown.
            boolean guessed = part.votedMs != 0 && !corrections.containsKey(member);
            long high = guessed ? wonMs - part.votedMs : Long.MAX_VALUE;
            correct(member, Math.max(part.votedMs, part.followedMs), low, high);
          }
        });
  }

  private static long bound(long timeMs, long difference, long unbounded) {
    return timeMs == 0 ? unbounded : timeMs + difference;
  }

  private void correct(String member, long atMs, long low, long high) {
    long present = correction(member, atMs);
    // If a clock jump makes the bounds conflict, the lower bound wins.
    long next = Math.max(low, Math.min(high, present));
    corrections.computeIfAbsent(member, id -> new TreeMap<>()).put(atMs - BEFORE_MS, next);
  }

  private long correction(String member, long atMs) {
    TreeMap<Long, Long> known = corrections.get(member);
    if (known == null) {
      return 0;
    }
    Map.Entry<Long, Long> step = known.floorEntry(atMs);
    return step == null ? known.firstEntry().getValue() : step.getValue();
  }
}
