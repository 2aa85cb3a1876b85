package io.vertxraft.runtime.host.wire;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.IdStatus;
import io.vertxraft.runtime.host.model.Rebalance;
import io.vertxraft.runtime.host.model.Registration;
import io.vertxraft.runtime.host.model.Roster;
import java.util.List;
import java.util.Optional;

/**
 * An operation on the registry. Its JSON is the format of both the request and the registry's log.
 * Every operation may be repeated or delayed.
 */
public sealed interface RegistryOperation {
  JsonObject toJson();

  /** An operation whose result is the status of a group id. */
  sealed interface OnGroup extends RegistryOperation {
    GroupRef group();
  }

  /** Starts the registry with the roster that all nodes have accepted. */
  record Begin(Roster roster) implements RegistryOperation {

    @Override
    public JsonObject toJson() {
      return JsonObject.of("roster", roster.toJson(), "op", "BEGIN");
    }
  }

  /** Adds a node or updates its address, after it has reported its catalogue. */
  record Enrol(Member node) implements RegistryOperation {

    @Override
    public JsonObject toJson() {
      return Roster.address(node).put("op", "ENROL");
    }
  }

  /** Changes a node's state, unless that has changed more often than the sender knows. */
  record SetState(Member node, Roster.State state, long changes) implements RegistryOperation {

    @Override
    public JsonObject toJson() {
      return Roster.address(node)
          .put("op", "SET_STATE")
          .put("state", state.name())
          .put("changes", changes);
    }
  }

  /** Changes nothing; the reply brings the sender's roster up to date. */
  record Refresh() implements RegistryOperation {

    @Override
    public JsonObject toJson() {
      return JsonObject.of("op", "READ");
    }
  }

  /** Looks an id up. */
  record Read(GroupRef group) implements OnGroup {

    @Override
    public JsonObject toJson() {
      return group.toJson().put("op", "READ");
    }
  }

  /** Reserves an id for a creation, unless it is occupied or reserved. */
  record Reserve(GroupRef group) implements OnGroup {

    @Override
    public JsonObject toJson() {
      return group.toJson().put("op", "RESERVE");
    }
  }

  /** Commits a creation if its reservation holds and none of its nodes is decommissioned. */
  record Create(String groupId, GroupCharter charter, long ticket) implements OnGroup {
    @Override
    public GroupRef group() {
      return new GroupRef(groupId, charter.identity());
    }

    @Override
    public JsonObject toJson() {
      return group()
          .toJson()
          .put("op", "CREATE")
          .put("charter", charter.toJson())
          .put("ticket", ticket);
    }
  }

  /** Aborts a creation unless it is committed. */
  record Release(GroupRef group) implements OnGroup {

    @Override
    public JsonObject toJson() {
      return group.toJson().put("op", "RELEASE");
    }
  }

  /** Records that a group has reached a phase, and has replaced the former identities. */
  record Advance(String groupId, Registration reached, List<Long> former) implements OnGroup {
    @Override
    public GroupRef group() {
      return new GroupRef(groupId, reached.identity());
    }

    @Override
    public JsonObject toJson() {
      return reached
          .toJson()
          .put("op", "ADVANCE")
          .put("group", groupId)
          .put("former", new JsonArray(former));
    }
  }

  /** Ends a group without a terminal entry. */
  record Purge(GroupRef group) implements OnGroup {

    @Override
    public JsonObject toJson() {
      return Registration.ended(group.identity())
          .toJson()
          .put("op", "PURGE")
          .put("group", group.groupId());
    }
  }

  /** Records a node's zone, which may be null, and whether it is drained. Needs format 1. */
  record Describe(String nodeId, String zone, boolean isDrained) implements RegistryOperation {

    @Override
    public JsonObject toJson() {
      return JsonObject.of("op", "DESCRIBE", "node", nodeId, "zone", zone, "drained", isDrained);
    }
  }

  /**
   * Records how many voters a group should have. Needs format 1.
   *
   * @param replaces whether it also applies if a number is known
   */
  record Want(GroupRef group, int replicas, boolean replaces) implements OnGroup {

    @Override
    public JsonObject toJson() {
      return group.toJson().put("op", "WANT").put("replicas", replicas).put("replaces", replaces);
    }
  }

  /** Records the cluster's store, or that it is complete. Needs format 1. */
  record Declare(ShardSet store) implements RegistryOperation {

    @Override
    public JsonObject toJson() {
      return store.toJson().put("op", "DECLARE");
    }
  }

  /**
   * Replaces the recorded rebalance if the given one is its successor. Needs format 2.
   *
   * @param replicas the number of voters for every group that has a lower one, or 0
   */
  record SetRebalance(Rebalance next, int replicas) implements RegistryOperation {

    @Override
    public JsonObject toJson() {
      return next.toJson().put("op", "SET_REBALANCE").put("replicas", replicas);
    }
  }

  static JsonArray encode(List<? extends RegistryOperation> operations) {
    return JsonLists.array(operations, RegistryOperation::toJson);
  }

  /**
   * Decodes the operations of a request or a log entry.
   *
   * @throws IllegalArgumentException for one of a later release, which must not enter the log
   */
  static List<RegistryOperation> decode(JsonArray operations) {
    return JsonLists.objects(operations, RegistryOperation::fromJson);
  }

  static JsonArray encodeResults(List<Optional<IdStatus>> results) {
    return JsonLists.array(
        results, result -> result.map(IdStatus::toJson).orElseGet(JsonObject::new));
  }

  static List<Optional<IdStatus>> decodeResults(JsonArray results) {
    return JsonLists.objects(
        results,
        json ->
            json.containsKey("groups") ? Optional.of(IdStatus.fromJson(json)) : Optional.empty());
  }

  private static RegistryOperation fromJson(JsonObject json) {
    String name = json.getString("op");
    String groupId = json.getString("group");
    return switch (name) {
      case "BEGIN" -> new Begin(Roster.fromJson(json.getJsonObject("roster")));
      case "ENROL" -> new Enrol(Roster.address(json));
      case "SET_STATE" ->
          new SetState(
              Roster.address(json),
              Roster.State.valueOf(json.getString("state")),
              json.getLong("changes"));
      case "READ" -> groupId == null ? new Refresh() : new Read(GroupRef.fromJson(json));
      case "RESERVE" -> new Reserve(GroupRef.fromJson(json));
      case "CREATE" ->
          new Create(
              groupId,
              GroupCharter.fromJson(json.getJsonObject("charter")),
              json.getLong("ticket"));
      case "RELEASE" -> new Release(GroupRef.fromJson(json));
      case "ADVANCE" ->
          new Advance(
              groupId, Registration.fromJson(json), JsonLists.numbers(json.getJsonArray("former")));
      case "PURGE" -> new Purge(GroupRef.fromJson(json));
      case "DESCRIBE" ->
          new Describe(json.getString("node"), json.getString("zone"), json.getBoolean("drained"));
      case "WANT" ->
          new Want(
              GroupRef.fromJson(json), json.getInteger("replicas"), json.getBoolean("replaces"));
      case "DECLARE" -> new Declare(ShardSet.fromJson(json));
      case "SET_REBALANCE" ->
          new SetRebalance(Rebalance.fromJson(json), json.getInteger("replicas"));
      default ->
          throw new IllegalArgumentException(
              "the registry's replica does not support the operation '" + name + "': upgrade it");
    };
  }
}
