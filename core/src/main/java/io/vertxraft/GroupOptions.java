package io.vertxraft;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.annotations.GenIgnore;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.spi.GroupIdentity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** The placement and options of a group that {@link RaftHost#createGroup} creates. */
@DataObject
public class GroupOptions {
  private static final List<String> IDENTITY =
      List.of(
          "clusterId",
          "groupId",
          "nodeId",
          "members",
          "bootstrap",
          "address",
          "addressPattern",
          "peerResolver");
  private static final List<String> TIMING =
      List.of("electionTimeoutMs", "heartbeatIntervalMs", "clockDriftMaxPercent", "storageStallMs");
  private static final OptionReader OVERRIDES = OptionReader.strict(RaftOptions.class);
  private static final OptionTable TABLE = OptionTable.of(GroupOptions.class);
  private static final OptionReader READER = OptionReader.strict(GroupOptions.class);

  private List<String> replicas = new ArrayList<>();

  @NumericOption(max = 64)
  private int replicaCount;

  private JsonObject overrides = new JsonObject();

  /** Creates default options. */
  public GroupOptions() {}

  /** Copies options. */
  public GroupOptions(GroupOptions other) {
    replicas = new ArrayList<>(other.replicas);
    replicaCount = other.replicaCount;
    overrides = other.overrides.copy();
  }

  /**
   * Reads options from JSON; absent properties keep their defaults.
   *
   * @throws IllegalArgumentException if a key is unknown or a value has the wrong type
   */
  public GroupOptions(JsonObject json) {
    JsonObject values = JsonLists.withoutNulls(READER.read(json));
    replicas = JsonLists.strings(values.getJsonArray("replicas"));
    replicaCount = values.getInteger("replicaCount", replicaCount);
    overrides = storedForm(values.getJsonObject("overrides", overrides));
  }

  /** Returns the JSON form that {@link #GroupOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    return JsonLists.withoutNulls(
        new JsonObject()
            .put("replicas", JsonLists.array(replicas, id -> id))
            .put("replicaCount", replicaCount)
            .put("overrides", overrides.copy()));
  }

  /**
   * Validates every option.
   *
   * @return this
   * @throws IllegalArgumentException with the first invalid option, its value and the allowed
   *     values
   */
  public GroupOptions validate() {
    TABLE.validate(this);
    HashSet<String> seen = new HashSet<>();
    for (String replica : replicas) {
      if (!seen.add(GroupIdentity.requireId("replicas", replica))) {
        throw new IllegalArgumentException(format("replicas lists the node '%s' twice", replica));
      }
    }
    if (replicaCount != 0 && !replicas.isEmpty() && replicaCount != replicas.size()) {
      throw new IllegalArgumentException(
          format(
              "replicaCount is %d, but replicas is %s: set only one of them",
              replicaCount, replicas));
    }
    checkedOverrides();
    return this;
  }

  /**
   * Returns a copy without {@code proportional} beside a snapshot trigger, which is exact anyway.
   * {@link SnapshotOptions#toJson()} writes that key, but earlier releases neither stored nor
   * accept it.
   */
  private static JsonObject storedForm(JsonObject overrides) {
    JsonObject copy = overrides.copy();
    if (copy.getValue("snapshots") instanceof JsonObject own && hasTrigger(own)) {
      own.remove("proportional");
    }
    return copy;
  }

  private static boolean hasTrigger(JsonObject snapshots) {
    return snapshots.containsKey("entries") || snapshots.containsKey("logBytes");
  }

  private JsonObject checkedOverrides() {
    JsonObject checked = OVERRIDES.read(overrides);
    for (String name : checked.fieldNames()) {
      if (IDENTITY.contains(name) || TIMING.contains(name)) {
        throw new IllegalArgumentException(
            format(
                "overrides has %s, but a group cannot override identity or timing: remove it",
                name));
      }
    }
    if (checked.containsKey("stateBytesMax")) {
      throw new IllegalArgumentException(
          "overrides has stateBytesMax, but that limits the sum of a host's groups: set it in"
              + " groupDefaults");
    }
    return checked;
  }

  /** Returns a copy of the defaults with the overrides, without validating it. */
  RaftOptions applyTo(RaftOptions defaults) {
    RaftOptions options = new RaftOptions(defaults);
    if (!overrides.isEmpty()) {
      JsonObject checked = checkedOverrides();
      RaftOptionsConverter.fromJson(defaults.toJson().mergeIn(checked, true), options);
      if (checked.getValue("snapshots") instanceof JsonObject own && hasTrigger(own)) {
        options.getSnapshots().setProportional(false);
      }
    }
    return options;
  }

  /** Returns the ids of the initial members; empty (the default) lets the host choose. */
  public List<String> getReplicas() {
    return replicas;
  }

  /** Sets {@linkplain #getReplicas() the initial members}. */
  public GroupOptions setReplicas(List<String> replicas) {
    this.replicas = new ArrayList<>(replicas);
    return this;
  }

  /** Sets {@linkplain #getReplicas() the initial members}. */
  @GenIgnore
  public GroupOptions setReplicas(String... nodeIds) {
    return setReplicas(List.of(nodeIds));
  }

  /**
   * Returns how many replicas the host places, on the nodes with the fewest replicas, if {@link
   * #getReplicas()} is empty. The default, 0, means three, or one per node in a smaller cluster.
   */
  public int getReplicaCount() {
    return replicaCount;
  }

  /** Sets {@linkplain #getReplicaCount() the number of replicas}. */
  public GroupOptions setReplicaCount(int replicaCount) {
    this.replicaCount = replicaCount;
    return this;
  }

  /**
   * Returns the {@link RaftOptions} in which this group differs from {@link
   * RaftHostOptions#getGroupDefaults()}, in their JSON form. They are stored with each replica.
   * Ids, members, addresses, {@code bootstrap}, {@code electionTimeoutMs}, {@code
   * heartbeatIntervalMs}, {@code clockDriftMaxPercent} and {@code storageStallMs} cannot be
   * overridden. Overriding a snapshot trigger turns {@link SnapshotOptions#isProportional()} off.
   */
  public JsonObject getOverrides() {
    return overrides;
  }

  /** Sets {@linkplain #getOverrides() the overrides}. */
  public GroupOptions setOverrides(JsonObject overrides) {
    this.overrides = storedForm(overrides);
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
