package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.spi.GroupIdentity;

/**
 * The options of {@link RaftHost#drain}, {@link RaftHost#decommission} and {@link
 * RaftHost#rebalance}.
 */
@DataObject
public class DrainOptions {
  /** Default {@link #getWaitMs()}: ten minutes. */
  public static final long DEFAULT_WAIT_MS = 600_000;

  private static final OptionTable TABLE = OptionTable.of(DrainOptions.class);
  private static final OptionReader READER = OptionReader.strict(DrainOptions.class);

  private String nodeId;
  private boolean dryRun;

  @NumericOption(max = 7L * 86_400_000)
  private long waitMs = DEFAULT_WAIT_MS;

  @NumericOption(max = 9)
  private int replicaCount;

  /** Creates default options. */
  public DrainOptions() {}

  /** Copies options. */
  public DrainOptions(DrainOptions other) {
    nodeId = other.nodeId;
    dryRun = other.dryRun;
    waitMs = other.waitMs;
    replicaCount = other.replicaCount;
  }

  /**
   * Reads options from JSON; absent properties keep their defaults.
   *
   * @throws IllegalArgumentException if a key is unknown or a value has the wrong type
   */
  public DrainOptions(JsonObject json) {
    JsonObject values = JsonLists.withoutNulls(READER.read(json));
    nodeId = values.getString("nodeId", nodeId);
    dryRun = values.getBoolean("dryRun", dryRun);
    waitMs = values.getLong("waitMs", waitMs);
    replicaCount = values.getInteger("replicaCount", replicaCount);
  }

  /** Returns the JSON form that {@link #DrainOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    return JsonLists.withoutNulls(
        new JsonObject()
            .put("nodeId", nodeId)
            .put("dryRun", dryRun)
            .put("waitMs", waitMs)
            .put("replicaCount", replicaCount));
  }

  /**
   * Validates every option.
   *
   * @return this
   * @throws IllegalArgumentException with the first invalid option, its value and the allowed
   *     values
   */
  public DrainOptions validate() {
    if (nodeId != null) {
      GroupIdentity.requireId("nodeId", nodeId);
    }
    TABLE.validate(this);
    return this;
  }

  /** Returns the node to drain or decommission; null (the default) for the called node. */
  public String getNodeId() {
    return nodeId;
  }

  /** Sets {@linkplain #getNodeId() the node}. */
  public DrainOptions setNodeId(String nodeId) {
    this.nodeId = nodeId;
    return this;
  }

  /** Returns whether the call only reports the steps and changes nothing. */
  public boolean isDryRun() {
    return dryRun;
  }

  /** Sets {@linkplain #isDryRun() whether this is a dry run}. */
  public DrainOptions setDryRun(boolean dryRun) {
    this.dryRun = dryRun;
    return this;
  }

  /**
   * Returns how long the call waits for the operation to finish, in milliseconds. Then the call
   * fails, and the operation continues. With 0 the call succeeds as soon as the operation is
   * stored, and {@link HostStatus#operations()} reports the progress.
   */
  public long getWaitMs() {
    return waitMs;
  }

  /** Sets {@linkplain #getWaitMs() the time to wait}. */
  public DrainOptions setWaitMs(long waitMs) {
    this.waitMs = waitMs;
    return this;
  }

  /**
   * Returns the number of voters that a rebalance records for every group that has a lower one,
   * before it adds the missing replicas. With 0, the default, the numbers stay as they are.
   */
  public int getReplicaCount() {
    return replicaCount;
  }

  /** Sets {@linkplain #getReplicaCount() the least number of voters}. */
  public DrainOptions setReplicaCount(int replicaCount) {
    this.replicaCount = replicaCount;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
