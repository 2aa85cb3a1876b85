package io.vertxraft.console.impl.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.PeerContact;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The latest events of the node and its peers, numbered from 1 in arrival order. Events from before
 * the console's start arrive late, but are listed first. Bounded in count and size. Not
 * thread-safe.
 */
public final class EventRing {
  /** Longer causes are truncated to bound the memory use. */
  static final int CAUSE_CHARS_MAX = 1_000;

  private record Entry(long sequence, RaftEvent event, boolean predatesConsole) {
    JsonObject toJson() {
      return event.toJson().put("sequence", sequence);
    }
  }

  /** Identifies an event that a member has numbered. */
  private record Key(String nodeId, long number) {
    Key(RaftEvent event) {
      this(event.getNodeId(), event.getNumber());
    }
  }

  private final int eventsMax;
  private final Deque<Entry> entries = new ArrayDeque<>();
  private final Set<Key> keys = new HashSet<>();
  private long newest;
  private long evictedUpToMs = Long.MIN_VALUE;
  private long leaderLostTimeMs;

  /** The number of the latest known event of each peer. */
  private final Map<String, Long> heard = new HashMap<>();

  /** The peers whose current shutdown has an event. */
  private final Set<String> stopped = new HashSet<>();

  public EventRing(int eventsMax) {
    this.eventsMax = eventsMax;
  }

  /** Adds an event of the local node. */
  public void add(RaftEvent event) {
    if (event.getType() == RaftEventType.LEADER_CHANGED) {
      leaderLostTimeMs = event.getLeaderId() == null ? event.getTimeMs() : 0;
    }
    keep(event);
  }

  /**
   * Adds a peer's recent events, skipping known ones.
   *
   * @param sinceMs older events predate the console and are ignored
   */
  void hear(String nodeId, JsonArray recent, long sinceMs) {
    long known = heard.getOrDefault(nodeId, 0L);
    for (Object told : recent) {
      if (told instanceof JsonObject json && json.getLong("number", 0L) > known) {
        known = json.getLong("number");
        try {
          RaftEvent event = new RaftEvent(json);
          boolean isKnown = event.getType() == RaftEventType.STOPPED && stopped.contains(nodeId);
          if (event.getTimeMs() >= sinceMs && !isKnown) {
            keep(event);
          }
          if (event.getType() == RaftEventType.STARTED) {
            stopped.remove(nodeId);
          }
        } catch (IllegalArgumentException e) {
          // An event type of a newer release.
        }
      }
    }
    heard.put(nodeId, known);
  }

  /** Adds an event for each peer that has shut down, because it can no longer report that. */
  void hearStops(RaftStatus own, long sinceMs) {
    for (PeerContact peer : own.getContacts()) {
      long timeMs = own.getTimeMs() - peer.getHeardAgeMs();
      if (peer.isStopped() && timeMs >= sinceMs && stopped.add(peer.getNodeId())) {
        keep(
            new RaftEvent()
                .setType(RaftEventType.STOPPED)
                .setGroupId(own.getGroupId())
                .setNodeId(peer.getNodeId())
                .setTerm(own.getTerm())
                .setTimeMs(timeMs)
                .setCause("graceful shutdown"));
      }
    }
  }

  /**
   * Adds the missing events of the member's history, which reaches back before its last start.
   *
   * @param sinceMs the console's start. Later shutdowns are ignored, because {@link #hearStops} has
   *     added them
   */
  void recall(List<RaftEvent> history, long sinceMs) {
    long before = newest;
    history.stream()
        .filter(event -> event.getTimeMs() > evictedUpToMs && event.getNumber() > 0)
        .filter(event -> event.getType() != RaftEventType.STOPPED || event.getTimeMs() < sinceMs)
        .forEach(event -> append(event, event.getTimeMs() < sinceMs));
    if (newest > before) {
      List<Entry> sorted = new ArrayList<>(entries);
      sorted.sort(
          Comparator.comparingLong(e -> e.predatesConsole() ? e.event().getTimeMs() : sinceMs));
      entries.clear();
      entries.addAll(sorted);
      trim();
    }
  }

  private void keep(RaftEvent event) {
    append(event, false);
    trim();
  }

  private void append(RaftEvent event, boolean predatesConsole) {
    if (event.getNumber() > 0 && !keys.add(new Key(event))) {
      return;
    }
    String cause = event.getCause();
    RaftEvent kept = event;
    if (cause != null && cause.length() > CAUSE_CHARS_MAX) {
      kept = new RaftEvent(event.toJson()).setCause(cause.substring(0, CAUSE_CHARS_MAX) + "…");
    }
    entries.addLast(new Entry(++newest, kept, predatesConsole));
  }

  private void trim() {
    while (entries.size() > eventsMax) {
      RaftEvent evicted = entries.removeFirst().event();
      keys.remove(new Key(evicted));
      evictedUpToMs = Math.max(evictedUpToMs, evicted.getTimeMs());
    }
  }

  /** Returns the newest sequence number, or 0 if there is no event. */
  public long newest() {
    return newest;
  }

  /** Returns the events after {@code sequence}, oldest first. */
  public JsonArray since(long sequence) {
    JsonArray array = new JsonArray();
    entries.stream().filter(e -> e.sequence() > sequence).forEach(e -> array.add(e.toJson()));
    return array;
  }

  /**
   * Returns at most {@code max} events since the console's start, by descending sequence number.
   */
  public JsonArray newestFirst(int max) {
    List<JsonObject> all = new ArrayList<>();
    var iterator = entries.descendingIterator();
    while (iterator.hasNext() && all.size() < max) {
      Entry entry = iterator.next();
      if (!entry.predatesConsole()) {
        all.add(entry.toJson());
      }
    }
    return new JsonArray(Collections.unmodifiableList(all));
  }

  /** Returns at most {@code max} events up to and including {@code timeMs}, newest first. */
  public JsonArray upTo(long timeMs, int max) {
    JsonArray found = new JsonArray();
    var iterator = entries.descendingIterator();
    while (iterator.hasNext() && found.size() < max) {
      Entry entry = iterator.next();
      if (entry.event().getTimeMs() <= timeMs) {
        found.add(entry.toJson());
      }
    }
    return found;
  }

  /** Returns the events in an inclusive time range, oldest first. */
  public JsonArray between(long fromMs, long toMs) {
    JsonArray found = new JsonArray();
    for (Entry entry : entries) {
      long timeMs = entry.event().getTimeMs();
      if (timeMs >= fromMs && timeMs <= toMs) {
        found.add(entry.toJson());
      }
    }
    return found;
  }

  /**
   * Returns the wall-clock time at which the node lost its leader; 0 if it has one or if unknown.
   */
  long leaderLostTimeMs() {
    return leaderLostTimeMs;
  }
}
