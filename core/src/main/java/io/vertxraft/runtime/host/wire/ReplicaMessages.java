package io.vertxraft.runtime.host.wire;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.runtime.host.model.HistoryJson;
import io.vertxraft.runtime.host.model.Holding;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import java.util.List;

/** The messages that find, add, move and delete replicas. */
public final class ReplicaMessages {
  private ReplicaMessages() {}

  /** Asks a node what it holds under some group ids. */
  public record Questions(List<GroupRef> groups) {

    static Questions fromJson(JsonObject json) {
      return new Questions(JsonLists.objects(json.getJsonArray("groups"), GroupRef::fromJson));
    }

    JsonObject toJson() {
      return JsonObject.of("groups", JsonLists.array(groups, GroupRef::toJson));
    }
  }

  /** Has one holding for each question. All repeat the same facts about the node. */
  public record Answers(List<Holding> holdings) {

    static Answers fromJson(JsonObject json) {
      return new Answers(
          JsonLists.objects(json.getJsonArray("groups"), each -> Holding.fromJson(json, each)));
    }

    JsonObject toJson() {
      JsonObject node = holdings.isEmpty() ? new JsonObject() : holdings.get(0).nodeToJson();
      return node.put("groups", JsonLists.array(holdings, Holding::toJson));
    }
  }

  /**
   * What a node knows of a group's whereabouts.
   *
   * @param isDestroyed whether the node has a tombstone of the group
   * @param members null if the node has no replica; the further fields then mean nothing
   * @param leaderId the leader that a serving replica knows, or null
   */
  public record Location(
      boolean isDestroyed,
      long identity,
      List<String> members,
      boolean isServing,
      String leaderId) {

    public static Location absent(boolean isDestroyed) {
      return new Location(isDestroyed, 0, null, false, null);
    }

    static Location fromJson(JsonObject json) {
      boolean isDestroyed = json.getBoolean("destroyed", false);
      JsonArray members = json.getJsonArray("members");
      return members == null
          ? absent(isDestroyed)
          : new Location(
              isDestroyed,
              json.getLong("identity"),
              JsonLists.strings(members),
              json.getBoolean("serving"),
              json.getString("leader"));
    }

    JsonObject toJson() {
      JsonObject json = JsonObject.of("destroyed", isDestroyed);
      return members == null
          ? json
          : json.put("identity", identity)
              .put("members", new JsonArray(members))
              .put("serving", isServing)
              .put("leader", leaderId);
    }
  }

  /**
   * Asks a member without a replica to create an empty one.
   *
   * @param isLost whether the member has had a voting replica
   */
  public record Join(String groupId, ReplicaRecord record, Stamp stamp, boolean isLost) {

    static Join fromJson(JsonObject json) {
      return new Join(
          json.getString("group"),
          ReplicaRecord.fromJson(json.getJsonObject("record")),
          Stamp.readFrom(json),
          json.getBoolean("lost", false));
    }

    JsonObject toJson() {
      JsonObject json = new JsonObject().put("group", groupId).put("record", record.toJson());
      return stamp.addTo(isLost ? json.put("lost", true) : json);
    }
  }

  /**
   * Asks the leader to begin a move, or how far it has come.
   *
   * @param version the membership version at which the call began, so that a delayed request cannot
   *     start a later move; null until a leader has named it
   * @param from null to add voters
   * @param to one node, unless voters are added
   * @param voters the number of voters after an addition
   */
  public record Move(GroupRef group, String from, List<Member> to, int voters, Long version) {

    static Move fromJson(JsonObject json) {
      String from = json.getString("from");
      return new Move(
          GroupRef.fromJson(json),
          from,
          from == null
              ? JsonLists.objects(json.getJsonArray("to"), Member::new)
              : List.of(new Member(json.getJsonObject("to"))),
          json.getInteger("voters", 0),
          json.getLong("version"));
    }

    JsonObject toJson() {
      JsonObject json =
          from == null
              ? JsonObject.of("voters", voters, "to", JsonLists.array(to, Member::toJson))
              : JsonObject.of("from", from, "to", to.get(0).toJson());
      json.mergeIn(group.toJson());
      return version == null ? json : json.put("version", version);
    }

    public List<String> targets() {
      return to.stream().map(Member::getNodeId).toList();
    }
  }

  /**
   * How far a move has come.
   *
   * @param version the membership version for the next {@link Move}, or null
   */
  public record MoveProgress(Stage stage, Long version) {

    /** The request is to be repeated. */
    public static final MoveProgress PENDING = new MoveProgress(Stage.PENDING, null);

    /** Each stage but the first is a flag on the wire. */
    public enum Stage {
      PENDING("pending"),
      TARGET_SILENT("targetSilent"),
      MOVING("moving"),
      DONE("done");

      private final String flag;

      Stage(String flag) {
        this.flag = flag;
      }
    }

    static MoveProgress fromJson(JsonObject json) {
      Stage found = Stage.PENDING;
      for (Stage stage : Stage.values()) {
        found = json.getBoolean(stage.flag, false) ? stage : found;
      }
      return new MoveProgress(found, json.getLong("version"));
    }

    JsonObject toJson() {
      JsonObject json = stage == Stage.PENDING ? new JsonObject() : JsonObject.of(stage.flag, true);
      return version == null ? json : json.put("version", version);
    }
  }

  /** Whether a leader has committed its group's terminal entry, and in which history. */
  public record Termination(boolean isCommitted, LogHistory ending) {

    static Termination fromJson(JsonObject json) {
      return new Termination(json.getBoolean("committed"), HistoryJson.get(json));
    }

    JsonObject toJson() {
      return HistoryJson.put(JsonObject.of("committed", isCommitted), ending);
    }
  }

  /** Reports that a group's terminal entry is committed, and in which history if that is known. */
  public record Destroyed(GroupRef group, LogHistory ending) {

    static Destroyed fromJson(JsonObject json) {
      return new Destroyed(GroupRef.fromJson(json), HistoryJson.get(json));
    }

    JsonObject toJson() {
      return HistoryJson.put(group.toJson(), ending);
    }
  }
}
