package io.vertxraft.runtime.events;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.EventStore;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The group's recent events: this member's own significant events, and those that peers have
 * reported. The history is bounded, and is persisted so that it survives restarts. Confined to the
 * node's context.
 */
public final class EventHistory {
  private static final Logger LOG = Logs.of(EventHistory.class);

  /** Routine events, which do not help to explain an outage and would evict the others. */
  private static final Set<RaftEventType> LEFT_OUT =
      EnumSet.of(
          RaftEventType.FOLLOWER_CHANGED,
          RaftEventType.SNAPSHOT_SAVED,
          RaftEventType.SNAPSHOT_DOWNLOADING,
          RaftEventType.LOG_COMPACTED);

  /** The events whose cause may quote an exception of the application, and so its data. */
  private static final Set<RaftEventType> QUOTING =
      EnumSet.of(RaftEventType.ALARM_RAISED, RaftEventType.FAULT, RaftEventType.SNAPSHOT_FAILED);

  private static final String PURGED = "the cause was purged";
  private static final String ALIVE_MS = "aliveMs";
  private static final int EVENTS_MAX = 2_000;
  private static final int RECENT_MAX = 40;
  private static final int CAUSE_CHARS_MAX = 300;

  /** Event numbers derive from the time, so that they increase even if the last one was lost. */
  private static final long NUMBERS_PER_MS = 1_000;

  private static final Comparator<RaftEvent> BY_TIME =
      Comparator.comparingLong(RaftEvent::getTimeMs)
          .thenComparing(RaftEvent::getNodeId)
          .thenComparingLong(RaftEvent::getNumber);

  private final String nodeId;
  private final EventStore store;

  /** Events by the id of the member that published them, and by number. */
  private final Map<String, TreeMap<Long, RaftEvent>> events = new TreeMap<>();

  /** Null without a host, and after the member has stopped. */
  private EventBudget budget;

  private boolean loaded;

  /** When the member was last known to be running before its start; 0 if unknown. */
  private long aliveMs;

  /** The start, while it waits for the stored events to reveal the downtime. */
  private RaftEvent start;

  private int count;
  private long lastNumber;

  /** Creates the history of a member; {@code budget} is null without a host. */
  public EventHistory(String nodeId, EventStore store, EventBudget budget) {
    this.nodeId = nodeId;
    this.store = store;
    this.budget = budget;
    if (budget != null) {
      budget.open();
    }
    store.read().onSuccess(this::takeStored);
  }

  /** Returns this history's part of the host's budget. */
  public void stop() {
    if (budget != null) {
      budget.close(count);
      budget = null;
    }
  }

  private void takeStored(List<byte[]> records) {
    for (byte[] record : records) {
      try {
        JsonObject json = new JsonObject(Buffer.buffer(record));
        if (json.getValue(ALIVE_MS) instanceof Number markedMs) {
          aliveMs = markedMs.longValue();
        } else {
          take(json, false);
        }
      } catch (DecodeException e) {
        LOG.log(Logger.Level.DEBUG, "an event in the storage of {0} cannot be read", nodeId);
      }
    }
    loaded = true;
    if (start != null) {
      storeStart();
    }
  }

  private void storeStart() {
    Map.Entry<Long, RaftEvent> last = events.get(nodeId).lowerEntry(start.getNumber());
    long lastMs = Math.max(aliveMs, last == null ? 0 : last.getValue().getTimeMs());
    start.setDurationMs(lastMs == 0 ? 0 : Math.max(0, start.getTimeMs() - lastMs));
    store.append(start.toJson().toBuffer().getBytes());
    start = null;
  }

  /** Persists the time at which the member is running. */
  void markAlive(long timeMs) {
    store.mark(new JsonObject().put(ALIVE_MS, timeMs).toBuffer().getBytes());
  }

  /** Numbers a local event, and records it unless it is routine. */
  void add(RaftEvent event) {
    lastNumber = Math.max(lastNumber + 1, event.getTimeMs() * NUMBERS_PER_MS);
    event.setNumber(lastNumber);
    if (LEFT_OUT.contains(event.getType())) {
      return;
    }
    if (event.getType() == RaftEventType.STARTED) {
      start = new RaftEvent(event.toJson());
      put(start);
      if (loaded) {
        storeStart();
      }
      return;
    }
    String cause = event.getCause();
    RaftEvent kept = event;
    if (cause != null && cause.length() > CAUSE_CHARS_MAX) {
      kept = new RaftEvent(event.toJson()).setCause(cause.substring(0, CAUSE_CHARS_MAX) + "…");
    }
    put(kept);
    store.append(kept.toJson().toBuffer().getBytes());
  }

  /** Merges the recent events reported by a peer, ignoring duplicates. */
  public void heard(JsonArray recent) {
    for (Object event : recent) {
      if (event instanceof JsonObject json && !nodeId.equals(json.getString("nodeId"))) {
        take(json, true);
      }
    }
  }

  private void take(JsonObject json, boolean isNews) {
    RaftEvent event;
    try {
      event = new RaftEvent(json);
    } catch (IllegalArgumentException | ClassCastException e) {
      // A newer version may have event types that are unknown here.
      return;
    }
    if (event.getNodeId() == null || event.getType() == null || event.getNumber() <= 0) {
      return;
    }
    if (put(event) && isNews) {
      store.append(json.toBuffer().getBytes());
    }
    if (event.getNodeId().equals(nodeId)) {
      lastNumber = Math.max(lastNumber, event.getNumber());
    }
  }

  /** Returns whether the event is new, and recent enough to be kept. */
  private boolean put(RaftEvent event) {
    TreeMap<Long, RaftEvent> own =
        events.computeIfAbsent(event.getNodeId(), teller -> new TreeMap<>());
    if (own.putIfAbsent(event.getNumber(), event) != null) {
      return false;
    }
    if (count < RECENT_MAX || (count < EVENTS_MAX && (budget == null || budget.admits(count)))) {
      count++;
      if (budget != null) {
        budget.added();
      }
    } else {
      // Evict from the member with most events, so that a flapping one cannot displace the others.
      events.values().stream()
          .max(Comparator.comparingInt(TreeMap::size))
          .ifPresent(TreeMap::pollFirstEntry);
    }
    return own.containsKey(event.getNumber());
  }

  /**
   * Erases the causes that may quote the application's data. The events stay, so that a peer's copy
   * counts as a duplicate.
   *
   * @return false, without a change, while the stored events are being read
   */
  public boolean purge() {
    if (loaded) {
      events.values().forEach(own -> own.replaceAll((number, event) -> purged(event)));
      store.replace(all().stream().map(event -> event.toJson().toBuffer().getBytes()).toList());
    }
    return loaded;
  }

  private static RaftEvent purged(RaftEvent event) {
    return QUOTING.contains(event.getType())
        ? new RaftEvent(event.toJson()).setCause(PURGED)
        : event;
  }

  /** Returns this member's latest events for its peers, oldest first. */
  public JsonArray recent() {
    JsonArray recent = new JsonArray();
    if (start != null) {
      // Peers keep the first version of an event, so wait until the start is complete.
      return recent;
    }
    TreeMap<Long, RaftEvent> own = events.getOrDefault(nodeId, new TreeMap<>());
    own.descendingMap().values().stream()
        .limit(RECENT_MAX)
        .sorted(Comparator.comparingLong(RaftEvent::getNumber))
        .forEach(event -> recent.add(event.toJson()));
    return recent;
  }

  /** Returns all known events, sorted by the wall clock of the members that published them. */
  public List<RaftEvent> all() {
    List<RaftEvent> all = new ArrayList<>(count);
    events.values().forEach(told -> told.values().forEach(e -> all.add(new RaftEvent(e.toJson()))));
    all.sort(BY_TIME);
    return all;
  }
}
