package io.vertxraft.runtime.host.model;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogHistory;
import java.util.List;

/**
 * What one node holds under a group id, as it answers an inventory.
 *
 * @param epoch identifies the answering process
 * @param replicas the number of the node's replicas, of all groups
 * @param groupsMax the node's limit
 * @param isDraining whether the node is drained, and so takes no new replicas
 * @param deciding the creation id on which the node is deciding as coordinator, or 0
 * @param replica the node's replica, or null
 * @param isDeleting whether the data of a former replica is still being deleted
 * @param tombstones the number of the id's tombstones
 * @param destroyed the identities of the newest tombstones of destroyed groups, and 0 if a restored
 *     group is destroyed
 * @param moved the identities of the newest tombstones of removed replicas
 * @param ending the history in which the group that was asked for was destroyed, if that is known
 */
public record Holding(
    long epoch,
    int replicas,
    int groupsMax,
    boolean isDraining,
    long deciding,
    Held replica,
    boolean isDeleting,
    int tombstones,
    List<Long> destroyed,
    List<Long> moved,
    LogHistory ending) {

  /**
   * A replica.
   *
   * @param isPrepared whether its creation is undecided, as far as its node knows
   * @param leaderTerm the term that it leads with a committed entry of its own, or 0
   * @param leaderId the leader that it knows, or null
   * @param index the index of its newest committed configuration, or 0
   * @param members the members of that configuration, without those that have left
   * @param formerIdentities the identities that forced recoveries have replaced, as of that
   *     configuration
   * @param isStopped whether {@code stopReplica} has stopped it
   * @param isRestored whether it comes from a backup
   * @param lineage the terms up to that configuration, if it omits the node that has asked
   */
  public record Held(
      long identity,
      GroupCharter charter,
      boolean isPrepared,
      long leaderTerm,
      String leaderId,
      long index,
      List<String> members,
      List<Long> formerIdentities,
      boolean isStopped,
      boolean isRestored,
      Lineage lineage) {

    /**
     * Returns whether the replica belongs to a group, or to one that was recovered from it; 0
     * matches any.
     */
    public boolean continues(long group) {
      return group == 0
          || identity == 0
          || identity == group
          || charter.identity() == group
          || formerIdentities.contains(group);
    }

    private static Held fromJson(JsonObject json) {
      return new Held(
          json.getLong("identity"),
          GroupCharter.fromJson(json.getJsonObject("charter")),
          json.getBoolean("prepared"),
          json.getLong("leaderTerm"),
          json.getString("leaderId"),
          json.getLong("index"),
          json.getJsonArray("members").stream().map(String.class::cast).toList(),
          JsonLists.numbers(json.getJsonArray("former")),
          json.getBoolean("stopped", false),
          json.getBoolean("restored", false),
          Lineage.decode(json.getBinary("lineage", new byte[0])));
    }

    private JsonObject toJson() {
      JsonObject json =
          new JsonObject()
              .put("identity", identity)
              .put("charter", charter.toJson())
              .put("prepared", isPrepared)
              .put("leaderTerm", leaderTerm)
              .put("leaderId", leaderId)
              .put("index", index)
              .put("members", new JsonArray(members))
              .put("former", new JsonArray(formerIdentities))
              .put("stopped", isStopped);
      if (!lineage.isEmpty()) {
        json.put("lineage", lineage.encode());
      }
      return isRestored ? json.put("restored", true) : json;
    }
  }

  /** Returns why the node takes no new replica, or null. */
  public Rejected refusal(String nodeId) {
    if (isDraining) {
      return LifecycleErrors.drained(nodeId);
    }
    return replicas >= groupsMax ? LifecycleErrors.full(nodeId, groupsMax) : null;
  }

  /**
   * Decodes one holding of an answer.
   *
   * @param node the facts that all holdings of the answer share
   */
  public static Holding fromJson(JsonObject node, JsonObject json) {
    JsonObject replica = json.getJsonObject("replica");
    return new Holding(
        node.getLong("epoch"),
        node.getInteger("replicas"),
        node.getInteger("groupsMax"),
        node.getBoolean("draining"),
        json.getLong("deciding", 0L),
        replica == null ? null : Held.fromJson(replica),
        json.getBoolean("deleting", false),
        json.getInteger("tombstones", 0),
        JsonLists.numbers(json.getJsonArray("destroyed")),
        JsonLists.numbers(json.getJsonArray("moved")),
        HistoryJson.get(json));
  }

  /** Returns the facts that all holdings of an answer share. */
  public JsonObject nodeToJson() {
    return new JsonObject()
        .put("epoch", epoch)
        .put("replicas", replicas)
        .put("groupsMax", groupsMax)
        .put("draining", isDraining);
  }

  /** Returns the facts about the group id; they are empty if the node has never seen it. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    if (deciding != 0) {
      json.put("deciding", deciding);
    }
    if (replica != null) {
      json.put("replica", replica.toJson());
    }
    if (tombstones > 0) {
      json.put("deleting", isDeleting)
          .put("tombstones", tombstones)
          .put("destroyed", new JsonArray(destroyed))
          .put("moved", new JsonArray(moved));
    }
    return HistoryJson.put(json, ending);
  }
}
