package io.vertxraft;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import java.util.List;

/**
 * The plan or the progress of a drain, a decommission, a rebalance or a repair.
 *
 * @param kind the operation
 * @param nodeId the node that is drained, decommissioned or down; for a rebalance, the node that
 *     was asked for it; {@code *} for the repair that adds missing replicas
 * @param dryRun whether this is only a plan
 * @param finished whether nothing remains to be done
 * @param done the steps completed since the operation started or resumed
 * @param remaining the steps that remain
 * @param steps the first {@value #STEPS_MAX} remaining steps, those with a problem first. A
 *     finished drain lists the groups that no other node can lead
 */
public record DrainReport(
    Kind kind,
    String nodeId,
    boolean dryRun,
    boolean finished,
    int done,
    int remaining,
    List<Step> steps) {
  /** Copies the collections. */
  public DrainReport {
    steps = List.copyOf(steps);
  }

  /** Reads the JSON form. */
  public static DrainReport fromJson(JsonObject json) {
    return new DrainReport(
        Kind.valueOf(json.getString("kind")),
        json.getString("nodeId"),
        json.getBoolean("dryRun", false),
        json.getBoolean("finished", false),
        json.getInteger("done", 0),
        json.getInteger("remaining", 0),
        JsonLists.objects(json.getJsonArray("steps"), Step::fromJson));
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("kind", kind.name())
        .put("nodeId", nodeId)
        .put("dryRun", dryRun)
        .put("finished", finished)
        .put("done", done)
        .put("remaining", remaining)
        .put("steps", JsonLists.array(steps, Step::toJson));
  }

  /** The maximum length of {@link #steps()}: {@value}. */
  public static final int STEPS_MAX = 200;

  /** An operation on nodes. */
  public enum Kind {
    /** Transfers a node's leaderships; each step is a transfer. */
    DRAIN,
    /** Moves all replicas off a node; each step is a move. */
    DECOMMISSION,
    /** Moves replicas from the fullest nodes to the emptiest, and adds missing ones. */
    REBALANCE,
    /**
     * Rebuilds the replicas of a node that has been down for {@link
     * RaftHostOptions#getReplaceAfterMs()}, or adds those that groups have lacked for as long.
     */
    REPAIR
  }

  /**
   * One leadership transfer, or the move or addition of one replica.
   *
   * @param groupId the group, or {@code *} for groups that cannot be listed
   * @param from the node that gives up the leadership or replica; null if a replica is added
   * @param to the node that receives it; null if none can at present
   * @param problem why the step cannot proceed or last failed, or null
   */
  public record Step(String groupId, String from, String to, String problem) {
    /** Reads the JSON form. */
    public static Step fromJson(JsonObject json) {
      return new Step(
          json.getString("groupId"),
          json.getString("from"),
          json.getString("to"),
          json.getString("problem"));
    }

    /** Returns the JSON form. */
    public JsonObject toJson() {
      return new JsonObject()
          .put("groupId", groupId)
          .put("from", from)
          .put("to", to)
          .put("problem", problem);
    }
  }
}
