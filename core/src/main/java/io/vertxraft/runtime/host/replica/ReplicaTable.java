package io.vertxraft.runtime.host.replica;

import io.vertxraft.protocol.LogHistory;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.model.Tombstone;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The replicas and tombstones on this host. Written on the host's context; readable from any
 * thread.
 */
public final class ReplicaTable {
  /** The reason to open a dormant replica ahead of the others. */
  public enum Need {
    /** A caller waits for the group. */
    CALL,
    /** Another node has sent a message or asked about the group. */
    PEER
  }

  private final NavigableMap<String, Replica> replicas = new ConcurrentSkipListMap<>();

  /** The tombstones of each group id, oldest first. */
  private final Map<String, List<Tombstone>> tombstones = new ConcurrentHashMap<>();

  private volatile int size;

  /** Kept apart, because listings, counts and balancing concern only the application's groups. */
  private volatile Replica registry;

  private Consumer<String> changes = groupId -> {};
  private BiConsumer<Replica, Need> needs = (replica, need) -> {};
  private Runnable losses = () -> {};

  /** Sets the listener for {@link #reportLoss}. */
  public void onLoss(Runnable listener) {
    losses = listener;
  }

  /** Reports that the host's directory lacks a replica, or entries that it has acknowledged. */
  public void reportLoss() {
    losses.run();
  }

  /** Sets the listener that opens dormant replicas. */
  public void onNeed(BiConsumer<Replica, Need> listener) {
    needs = listener;
  }

  /** Opens a group's replica early if it is dormant. Called on the host's context. */
  public void need(String groupId, Need need) {
    Replica replica = get(groupId);
    if (replica != null && replica.isDormant()) {
      needs.accept(replica, need);
    }
  }

  /** Sets the listener for the application's replicas that are added, removed or get a new view. */
  public void onChange(Consumer<String> listener) {
    changes = listener;
  }

  void changed(String groupId) {
    if (!groupId.equals(Roster.REGISTRY)) {
      changes.accept(groupId);
    }
  }

  /** Returns the replica of a group, or null. */
  public Replica get(String groupId) {
    return groupId.equals(Roster.REGISTRY) ? registry : replicas.get(groupId);
  }

  /** Returns the application's replicas by group id. */
  public NavigableMap<String, Replica> all() {
    return Collections.unmodifiableNavigableMap(replicas);
  }

  public int size() {
    return size;
  }

  /** Returns whether a replica is still opening or catching up after the host's start. */
  public boolean isAnyRecovering() {
    return replicas.values().stream().anyMatch(each -> each.isReopening() || each.isRecovering());
  }

  /** Returns whether a group was destroyed; identity 0 matches any. */
  public boolean isDestroyed(String groupId, long identity) {
    return tombstones(groupId).stream()
        .anyMatch(stone -> stone.isDestroyed() && (identity == 0 || stone.identity() == identity));
  }

  /** Returns the history in which a group was destroyed; {@link LogHistory#UNKNOWN} if none. */
  public LogHistory ending(String groupId, long identity) {
    return tombstones(groupId).stream()
        .filter(stone -> stone.isDestroyed() && stone.identity() == identity)
        .map(Tombstone::ending)
        .findFirst()
        .orElse(LogHistory.UNKNOWN);
  }

  /** Returns whether a tombstone is newer than the admission of a replica to its group. */
  public boolean outdates(String groupId, long identity, long admission) {
    return tombstones(groupId).stream().anyMatch(stone -> stone.outdates(identity, admission));
  }

  List<Tombstone> tombstones(String groupId) {
    return tombstones.getOrDefault(groupId, List.of());
  }

  public void add(String groupId, Tombstone tombstone) {
    tombstones.computeIfAbsent(groupId, id -> new CopyOnWriteArrayList<>()).add(tombstone);
  }

  public void add(Replica replica) {
    if (replica.groupId().equals(Roster.REGISTRY)) {
      registry = replica;
    } else {
      replicas.put(replica.groupId(), replica);
    }
    size = replicas.size();
    changed(replica.groupId());
  }

  void remove(Replica replica) {
    if (registry == replica) {
      registry = null;
    }
    replicas.remove(replica.groupId(), replica);
    size = replicas.size();
    changed(replica.groupId());
  }

  /** Returns whether the host has or has had a replica. */
  public boolean hasHistory() {
    return size > 0 || !tombstones.isEmpty();
  }

  /** Returns the ids and identities of the application's destroyed groups, ordered by id. */
  public List<Map.Entry<String, Long>> destroyed() {
    return tombstones.keySet().stream()
        .filter(id -> !id.equals(Roster.REGISTRY))
        .sorted()
        .flatMap(
            id ->
                tombstones(id).stream()
                    .filter(Tombstone::isDestroyed)
                    .map(stone -> Map.entry(id, stone.identity())))
        .toList();
  }
}
