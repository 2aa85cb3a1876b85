package io.vertxraft;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.status.OwnAttributes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The state of one {@link RaftHost}. Reading it wakes no group.
 *
 * @param nodeId the host's node id
 * @param state whether the host is starting, running, stopped or has failed as a whole
 * @param failure why the host has failed, or null. The failure of one replica does not count
 * @param replicas the number of its replicas in each state
 * @param leaders the number of groups that it leads
 * @param wakeUps how often its replicas have left quiescence since it started, by cause
 * @param budget the use of its limits
 * @param alarms its problems with other nodes and with TLS, each once and not once per group
 * @param operations the progress of the drain, decommissions, rebalance and repairs that it runs
 * @param nodes all nodes that it knows, including itself, by id
 * @param attributes what it {@linkplain RaftHost#advertise advertises}
 * @param finalizationsPending the number of groups that it leads and whose upgrade awaits {@link
 *     RaftHost#finalizeUpgrade()}
 * @param zone its {@linkplain RaftHostOptions#getZone() zone}, or null
 * @param process the version and resource usage of its process, without start time and pauses; null
 *     if it is not running, or runs an earlier release
 * @param traffic the calls that its replicas have answered; null in the same cases
 * @param registry what its replica of the registry knows, or null if it runs none
 */
public record HostStatus(
    String nodeId,
    NodeState state,
    String failure,
    Map<GroupState, Integer> replicas,
    int leaders,
    Map<String, Long> wakeUps,
    Budget budget,
    List<RaftAlarm> alarms,
    List<DrainReport> operations,
    List<NodeInfo> nodes,
    Map<String, String> attributes,
    int finalizationsPending,
    String zone,
    ProcessStatus process,
    Traffic traffic,
    RegistryStatus registry) {
  /** Copies the collections. */
  public HostStatus {
    replicas = GroupState.withAll(replicas);
    wakeUps = Collections.unmodifiableMap(new TreeMap<>(wakeUps));
    alarms = List.copyOf(alarms);
    operations = List.copyOf(operations);
    nodes = List.copyOf(nodes);
    attributes = Collections.unmodifiableMap(new TreeMap<>(attributes));
  }

  /** Creates the status of a host without a replica of the registry. */
  public HostStatus(
      String nodeId,
      NodeState state,
      String failure,
      Map<GroupState, Integer> replicas,
      int leaders,
      Map<String, Long> wakeUps,
      Budget budget,
      List<RaftAlarm> alarms,
      List<DrainReport> operations,
      List<NodeInfo> nodes,
      Map<String, String> attributes,
      int finalizationsPending,
      String zone,
      ProcessStatus process,
      Traffic traffic) {
    this(
        nodeId,
        state,
        failure,
        replicas,
        leaders,
        wakeUps,
        budget,
        alarms,
        operations,
        nodes,
        attributes,
        finalizationsPending,
        zone,
        process,
        traffic,
        null);
  }

  /** Creates a status without pending finalizations, a zone, a process or traffic. */
  public HostStatus(
      String nodeId,
      NodeState state,
      String failure,
      Map<GroupState, Integer> replicas,
      int leaders,
      Map<String, Long> wakeUps,
      Budget budget,
      List<RaftAlarm> alarms,
      List<DrainReport> operations,
      List<NodeInfo> nodes,
      Map<String, String> attributes) {
    this(
        nodeId,
        state,
        failure,
        replicas,
        leaders,
        wakeUps,
        budget,
        alarms,
        operations,
        nodes,
        attributes,
        0,
        null,
        null,
        null);
  }

  /** Reads the JSON form. */
  public static HostStatus fromJson(JsonObject json) {
    return new HostStatus(
        json.getString("nodeId"),
        NodeState.valueOf(json.getString("state")),
        json.getString("failure"),
        GroupState.counts(json.getJsonObject("replicas")),
        json.getInteger("leaders", 0),
        JsonLists.longs(json.getJsonObject("wakeUps")),
        Budget.fromJson(json.getJsonObject("budget")),
        JsonLists.objects(json.getJsonArray("alarms"), RaftAlarm::new),
        JsonLists.objects(json.getJsonArray("operations"), DrainReport::fromJson),
        JsonLists.objects(json.getJsonArray("nodes"), NodeInfo::fromJson),
        JsonLists.texts(json.getJsonObject("attributes")),
        json.getInteger("finalizationsPending", 0),
        json.getString("zone"),
        json.getJsonObject("process") == null
            ? null
            : new ProcessStatus(json.getJsonObject("process")),
        json.getJsonObject("traffic") == null
            ? null
            : Traffic.fromJson(json.getJsonObject("traffic")),
        json.getJsonObject("registry") == null
            ? null
            : RegistryStatus.fromJson(json.getJsonObject("registry")));
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("nodeId", nodeId)
        .put("state", state.name())
        .put("failure", failure)
        .put("replicas", JsonLists.object(replicas))
        .put("leaders", leaders)
        .put("wakeUps", JsonLists.object(wakeUps))
        .put("budget", budget.toJson())
        .put("alarms", JsonLists.array(alarms, RaftAlarm::toJson))
        .put("operations", JsonLists.array(operations, DrainReport::toJson))
        .put("nodes", JsonLists.array(nodes, NodeInfo::toJson))
        .put("attributes", JsonLists.object(attributes))
        .put("finalizationsPending", finalizationsPending)
        .put("zone", zone)
        .put("process", process == null ? null : process.toJson())
        .put("traffic", traffic == null ? null : traffic.toJson())
        .put("registry", registry == null ? null : registry.toJson());
  }

  /** Returns the number of the host's replicas in all states. */
  public int replicaCount() {
    return replicas.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Returns whether the host has begun to shut down. */
  public boolean stopping() {
    return attributes.containsKey(OwnAttributes.STOPPING);
  }

  /** Returns why this empty host waits for the creation of its cluster, or null. */
  public String bootstrapAdvice() {
    return attributes.get(OwnAttributes.AWAITS_BOOTSTRAP);
  }

  /** Returns why a host with a new directory is not ready yet, or null. */
  public String refillObstacle() {
    return attributes.get(OwnAttributes.REFILLING);
  }

  /** Returns the {@linkplain RaftStatus#getNotice() notice} of one of its groups, or null. */
  public String notice() {
    return attributes.get(OwnAttributes.NOTICE);
  }

  /** Returns the number of replicas that the host still recovers after its restart. */
  public int recoveringReplicas() {
    return Integer.parseInt(attributes.getOrDefault(OwnAttributes.RECOVERING, "0"));
  }

  /** Returns the number of replicas whose recovery has failed. */
  public int unrecoveredReplicas() {
    return Integer.parseInt(attributes.getOrDefault(OwnAttributes.UNRECOVERED, "0"));
  }

  /**
   * The calls of a host. A successful one counts on the host of its replica only.
   *
   * @param writes the commands since the host started
   * @param reads the queries since the host started
   * @param commitP50Micros the median time from the submission of a command to its reply, in the
   *     last 10 to 20 seconds and sampled once per batch; -1 if there was no command
   * @param commitP99Micros the 99th percentile, likewise
   * @param failures the attempts of commands and queries that the host has rejected, or left with
   *     an unknown outcome, since it started. A call that a client retries counts each time
   */
  public record Traffic(
      long writes, long reads, long commitP50Micros, long commitP99Micros, long failures) {
    /** Creates figures without failures. */
    public Traffic(long writes, long reads, long commitP50Micros, long commitP99Micros) {
      this(writes, reads, commitP50Micros, commitP99Micros, 0);
    }

    /** Reads the JSON form. */
    public static Traffic fromJson(JsonObject json) {
      return new Traffic(
          json.getLong("writes", 0L),
          json.getLong("reads", 0L),
          json.getLong("commitP50Micros", -1L),
          json.getLong("commitP99Micros", -1L),
          json.getLong("failures", 0L));
    }

    /** Returns the JSON form. */
    public JsonObject toJson() {
      return new JsonObject()
          .put("writes", writes)
          .put("reads", reads)
          .put("commitP50Micros", commitP50Micros)
          .put("commitP99Micros", commitP99Micros)
          .put("failures", failures);
    }
  }

  /**
   * The use of a host's limits.
   *
   * @param groupsMax the limit on replicas
   * @param memoryBytesMax the limit on the sum of the next two
   * @param proposalBytes the bytes of pending commands
   * @param cacheBytes the bytes reserved for log caches
   * @param overloads how many commands the memory limit has rejected since the host started
   * @param snapshotSaves the snapshot saves in progress
   * @param snapshotSavesQueued the snapshot saves that wait
   * @param snapshotInstalls the snapshot installs in progress
   * @param snapshotInstallsQueued the snapshot installs that wait
   */
  public record Budget(
      int groupsMax,
      long memoryBytesMax,
      long proposalBytes,
      long cacheBytes,
      long overloads,
      int snapshotSaves,
      int snapshotSavesQueued,
      int snapshotInstalls,
      int snapshotInstallsQueued) {
    /** Reads the JSON form. */
    public static Budget fromJson(JsonObject json) {
      return new Budget(
          json.getInteger("groupsMax", 0),
          json.getLong("memoryBytesMax", 0L),
          json.getLong("proposalBytes", 0L),
          json.getLong("cacheBytes", 0L),
          json.getLong("overloads", 0L),
          json.getInteger("snapshotSaves", 0),
          json.getInteger("snapshotSavesQueued", 0),
          json.getInteger("snapshotInstalls", 0),
          json.getInteger("snapshotInstallsQueued", 0));
    }

    /** Returns the JSON form. */
    public JsonObject toJson() {
      return new JsonObject()
          .put("groupsMax", groupsMax)
          .put("memoryBytesMax", memoryBytesMax)
          .put("proposalBytes", proposalBytes)
          .put("cacheBytes", cacheBytes)
          .put("overloads", overloads)
          .put("snapshotSaves", snapshotSaves)
          .put("snapshotSavesQueued", snapshotSavesQueued)
          .put("snapshotInstalls", snapshotInstalls)
          .put("snapshotInstallsQueued", snapshotInstallsQueued);
    }
  }
}
