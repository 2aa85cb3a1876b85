package io.vertxraft.runtime.host.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.impl.backup.HostDirectory;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.spi.GroupCatalog;
import java.util.List;

/**
 * What the catalogue stores about a replica. The format is JSON with a version.
 *
 * @param stage how the replica came to this node
 * @param charter the group's charter; its incarnations are unknown while the stage is {@code
 *     PREPARED}
 * @param identity the group's identity when the replica was created; 0 if it is adopted or restored
 * @param admission the index of a committed configuration that lists this replica
 * @param members the nodes that the replica contacts until its log names the members
 * @param coordinatorEpoch identifies what decides a prepared replica's creation: the registry, or
 *     without one the coordinator's process
 * @param restoredOn the initial voters of a restored replica, whose addresses a restore does not
 *     know
 * @param hasTimers whether the group has ever waited for a log time, so that it opens early
 */
public record ReplicaRecord(
    Stage stage,
    GroupCharter charter,
    long identity,
    long admission,
    List<Member> members,
    long coordinatorEpoch,
    List<String> restoredOn,
    boolean hasTimers) {
  /** The record of a replica that a plain node has written, which the catalogue holds as empty. */
  public static final ReplicaRecord ADOPTED =
      new ReplicaRecord(Stage.ADOPTED, GroupCharter.ADOPTED, 0, 0, List.of(), 0, List.of(), false);

  private static final int VERSION = 1;

  /** An optional hint, which earlier releases ignore. */
  private static final String TIMERS = "timers";

  /** The origin of a replica. The names are part of the format. */
  public enum Stage {
    /** Reserved for a creation whose outcome is not known here. It has never run. */
    PREPARED,
    /** Bound by the charter, so its log begins with the charter's entry. */
    FOUNDER,
    /** Requested by a leader. It starts empty, and never bootstraps a group. */
    JOINER,
    /** Written by a plain node. */
    ADOPTED,
    /** Imported from a cluster's backup. Its first election gives the group an identity. */
    RESTORED
  }

  public static ReplicaRecord prepared(GroupCharter charter, long coordinatorEpoch) {
    return ofFounder(Stage.PREPARED, charter, coordinatorEpoch);
  }

  public static ReplicaRecord founder(GroupCharter charter) {
    return ofFounder(Stage.FOUNDER, charter, 0);
  }

  private static ReplicaRecord ofFounder(Stage stage, GroupCharter charter, long epoch) {
    List<Member> members = charter.founders().stream().map(GroupCharter::node).toList();
    return new ReplicaRecord(
        stage, charter, charter.identity(), 1, members, epoch, List.of(), false);
  }

  public static ReplicaRecord joiner(
      GroupCharter charter, long identity, long admission, List<Member> members) {
    return new ReplicaRecord(
        Stage.JOINER, charter, identity, admission, members, 0, List.of(), false);
  }

  /**
   * Decodes the record of a stored replica.
   *
   * @throws IllegalStateException if a newer release has written it
   */
  public static ReplicaRecord of(GroupCatalog.Replica stored, String nodeId) {
    if (stored.record().length == 0) {
      return ADOPTED;
    }
    JsonObject json = new JsonObject(Buffer.buffer(stored.record()));
    ReplicaRecord record = fromJson(json);
    // The coordinator writes its record before it knows the incarnation that the write draws.
    if (record.stage == Stage.FOUNDER && record.charter.coordinator().equals(nodeId)) {
      record = founder(record.charter.with(nodeId, stored.incarnation()));
    }
    return json.getBoolean(TIMERS, false) ? record.withTimers() : record;
  }

  public ReplicaRecord withTimers() {
    return new ReplicaRecord(
        stage, charter, identity, admission, members, coordinatorEpoch, restoredOn, true);
  }

  public static ReplicaRecord fromJson(JsonObject json) {
    requireVersion("replica", json, VERSION);
    Stage stage = Stage.valueOf(json.getString("stage"));
    GroupCharter charter = GroupCharter.fromJson(json.getJsonObject("charter"));
    if (stage == Stage.RESTORED) {
      return new ReplicaRecord(
          stage,
          charter,
          0,
          1,
          List.of(),
          0,
          JsonLists.strings(json.getJsonArray("restoredOn")),
          false);
    }
    if (stage != Stage.JOINER) {
      return ofFounder(stage, charter, json.getLong("coordinatorEpoch", 0L));
    }
    return joiner(
        charter,
        json.getLong("identity"),
        json.getLong("admission"),
        json.getJsonArray("members").stream().map(each -> new Member((JsonObject) each)).toList());
  }

  /** Fails if a stored record has another format than the given one. */
  public static void requireVersion(String what, JsonObject json, int supported) {
    if (json.getInteger("version", 0) != supported) {
      throw new IllegalStateException(
          format(
              "a %s record has format version %s, but this release reads only version %d: run the"
                  + " release that wrote it",
              what, json.getValue("version"), supported));
    }
  }

  public JsonObject toJson() {
    if (stage == Stage.RESTORED) {
      return HostDirectory.restoredReplica(restoredOn, charter.overrides());
    }
    JsonObject json =
        new JsonObject()
            .put("version", VERSION)
            .put("stage", stage.name())
            .put("charter", charter.toJson());
    if (stage == Stage.PREPARED) {
      json.put("coordinatorEpoch", coordinatorEpoch);
    } else if (stage == Stage.JOINER) {
      json.put("identity", identity)
          .put("admission", admission)
          .put("members", new JsonArray(members.stream().map(Member::toJson).toList()));
    }
    return json;
  }

  public byte[] encode() {
    return (hasTimers ? toJson().put(TIMERS, true) : toJson()).toBuffer().getBytes();
  }

  /**
   * Returns whether the replica was prepared before the present registry, which alone may let it
   * start.
   */
  public boolean isFencedBy(Roster roster) {
    return stage == Stage.PREPARED && roster.exists() && coordinatorEpoch != roster.registry();
  }
}
