package io.vertxraft.runtime.host.wire;

import io.vertx.core.json.JsonObject;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.ReplicaRecord;

/** The messages that create a group. */
public final class CreationMessages {
  private CreationMessages() {}

  /** Asks a founder to store a replica that does not run yet. */
  public record Prepare(GroupRef group, Stamp stamp, ReplicaRecord record) {

    static Prepare fromJson(JsonObject json) {
      return new Prepare(
          GroupRef.fromJson(json),
          Stamp.readFrom(json),
          ReplicaRecord.fromJson(json.getJsonObject("record")));
    }

    JsonObject toJson() {
      return stamp.addTo(group.toJson()).put("record", record.toJson());
    }
  }

  /** Identifies the replica that a founder has stored. */
  public record Prepared(long incarnation) {

    static Prepared fromJson(JsonObject json) {
      return new Prepared(json.getLong("incarnation"));
    }

    JsonObject toJson() {
      return JsonObject.of("incarnation", incarnation);
    }
  }

  /** Lets a prepared replica run if the charter binds it. */
  public record Start(GroupRef group, GroupCharter charter) {

    static Start fromJson(JsonObject json) {
      return new Start(
          GroupRef.fromJson(json), GroupCharter.fromJson(json.getJsonObject("charter")));
    }

    JsonObject toJson() {
      return group.toJson().put("charter", charter.toJson());
    }
  }

  /** Lets one founder campaign, and all wait for the first leader. */
  public record Elect(GroupRef group, String leaderId) {

    static Elect fromJson(JsonObject json) {
      return new Elect(GroupRef.fromJson(json), json.getString("leader"));
    }

    JsonObject toJson() {
      return group.toJson().put("leader", leaderId);
    }
  }
}
