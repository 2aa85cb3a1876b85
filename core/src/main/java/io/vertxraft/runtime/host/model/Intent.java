package io.vertxraft.runtime.host.model;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.impl.json.JsonLists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The part of a {@link Roster} that says where replicas should be.
 *
 * @param isRecorded whether the registry has the format that records it. Otherwise it is empty, or
 *     carried over from the former registry
 * @param zones by node, for those that have one
 * @param drained the nodes that are marked for maintenance
 * @param store null if the cluster has none
 * @param rebalance null below format version 2
 */
public record Intent(
    boolean isRecorded,
    Map<String, String> zones,
    List<String> drained,
    ShardSet store,
    Rebalance rebalance) {
  public static final Intent NONE = new Intent(false, Map.of(), List.of(), null, null);

  /** Copies the collections. */
  public Intent {
    zones = Collections.unmodifiableMap(new TreeMap<>(zones));
    drained = drained.stream().sorted().distinct().toList();
  }

  public Intent recorded(boolean recorded) {
    return new Intent(recorded, zones, drained, store, rebalance);
  }

  /** Returns whether the registry's leader runs the decommissions and rebalances. */
  public boolean isReconciled() {
    return isRecorded && rebalance != null;
  }

  public Intent with(Rebalance latest) {
    return new Intent(isRecorded, zones, drained, store, latest);
  }

  /** Returns a copy with the facts of a node; the zone may be null. */
  public Intent with(String nodeId, String zone, boolean isDrained) {
    Map<String, String> newZones = new TreeMap<>(zones);
    newZones.compute(nodeId, (id, before) -> zone);
    List<String> newDrained = new ArrayList<>(drained);
    newDrained.remove(nodeId);
    if (isDrained) {
      newDrained.add(nodeId);
    }
    return new Intent(isRecorded, newZones, newDrained, store, rebalance);
  }

  /** Returns a copy with a store, if that is the first one or completes it. */
  public Intent with(ShardSet declared) {
    boolean completes =
        store != null && store.shards() == declared.shards() && declared.isComplete();
    ShardSet next = completes ? store.completed() : Objects.requireNonNullElse(store, declared);
    return new Intent(isRecorded, zones, drained, next, rebalance);
  }

  /** Decodes an intent; null is {@link #NONE}. */
  static Intent fromJson(JsonObject json) {
    if (json == null) {
      return NONE;
    }
    JsonObject store = json.getJsonObject("store");
    JsonObject rebalance = json.getJsonObject("rebalance");
    return new Intent(
        json.getBoolean("recorded", false),
        JsonLists.texts(json.getJsonObject("zones")),
        JsonLists.strings(json.getJsonArray("drained")),
        store == null ? null : ShardSet.fromJson(store),
        rebalance == null ? null : Rebalance.fromJson(rebalance));
  }

  JsonObject toJson() {
    JsonObject json =
        JsonObject.of(
            "recorded",
            isRecorded,
            "zones",
            JsonLists.object(zones),
            "drained",
            new JsonArray(drained));
    if (rebalance != null) {
      json.put("rebalance", rebalance.toJson());
    }
    return store == null ? json : json.put("store", store.toJson());
  }
}
