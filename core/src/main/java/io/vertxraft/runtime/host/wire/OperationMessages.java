package io.vertxraft.runtime.host.wire;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.impl.json.JsonLists;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The messages of operators' calls, and of the balancing of leaders. */
public final class OperationMessages {
  private OperationMessages() {}

  /** Names a drain, a decommission or a rebalance. */
  public record Duty(DrainReport.Kind kind, String nodeId, boolean isDryRun) {
    static final HostCall.Codec<Duty> CODEC = new HostCall.Codec<>(Duty::toJson, Duty::fromJson);

    public Duty(DrainReport.Kind kind, String nodeId) {
      this(kind, nodeId, false);
    }

    static Duty fromJson(JsonObject json) {
      return new Duty(
          DrainReport.Kind.valueOf(json.getString("kind")),
          json.getString("node"),
          json.getBoolean("dryRun"));
    }

    JsonObject toJson() {
      return new JsonObject().put("kind", kind.name()).put("node", nodeId).put("dryRun", isDryRun);
    }
  }

  /**
   * An operation that is not recorded yet.
   *
   * @param replicas the number of voters that it would give every group at least, or 0
   */
  public record Proposal(Duty duty, int replicas) {

    static Proposal fromJson(JsonObject json) {
      return new Proposal(Duty.fromJson(json), json.getInteger("replicas"));
    }

    JsonObject toJson() {
      return duty.toJson().put("replicas", replicas);
    }
  }

  /**
   * Offers leaderships.
   *
   * @param leaders the number of groups that the sender leads, or {@link #DRAIN}
   * @param commitIndexes by group id
   */
  public record Offer(int leaders, Map<String, Long> commitIndexes) {

    /** The sender's number of leaders in an offer that must be taken regardless of the numbers. */
    public static final int DRAIN = -1;

    static Offer fromJson(JsonObject json) {
      JsonObject groups = json.getJsonObject("groups");
      Map<String, Long> commitIndexes = new LinkedHashMap<>();
      groups.fieldNames().forEach(id -> commitIndexes.put(id, groups.getLong(id)));
      return new Offer(json.getInteger("leaders"), commitIndexes);
    }

    JsonObject toJson() {
      return JsonObject.of("leaders", leaders, "groups", JsonLists.object(commitIndexes));
    }
  }

  /** The groups that a node is ready to lead, and why it cannot lead others. */
  public record Acceptance(List<String> accepted, Map<String, String> refused) {

    static Acceptance fromJson(JsonObject json) {
      return new Acceptance(
          JsonLists.strings(json.getJsonArray("accepted")),
          JsonLists.texts(json.getJsonObject("refused")));
    }

    JsonObject toJson() {
      return JsonObject.of(
          "accepted", new JsonArray(accepted), "refused", JsonLists.object(refused));
    }
  }

  /** Switches the next replicas after a group id to or from read-only mode. */
  public record SwitchMode(boolean isReadOnly, String after) {

    static SwitchMode fromJson(JsonObject json) {
      return new SwitchMode(json.getBoolean("enabled"), json.getString("after", ""));
    }

    JsonObject toJson() {
      return JsonObject.of("enabled", isReadOnly, "after", after);
    }
  }

  /** Finalizes the upgrade of the next replicas after a group id. */
  public record Finalize(String after) {

    static Finalize fromJson(JsonObject json) {
      return new Finalize(json.getString("after", ""));
    }

    JsonObject toJson() {
      return JsonObject.of("after", after);
    }
  }

  /**
   * The outcome of a call on a batch of replicas.
   *
   * @param failure the first one, or null
   * @param after the group id after which to continue, or null at the end
   */
  public record Swept(String failure, String after) {
    static final HostCall.Codec<Swept> CODEC = new HostCall.Codec<>(Swept::toJson, Swept::fromJson);

    static Swept fromJson(JsonObject json) {
      return new Swept(json.getString("failure"), json.getString("after"));
    }

    JsonObject toJson() {
      return JsonLists.withoutNulls(JsonObject.of("after", after, "failure", failure));
    }
  }
}
