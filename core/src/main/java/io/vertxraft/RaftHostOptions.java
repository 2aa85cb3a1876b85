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

/** The identity, node list and limits of a {@link RaftHost}, and the defaults of its groups. */
@DataObject
public class RaftHostOptions {
  /** Default {@link #getGroupsMax()}: {@value}. */
  public static final int DEFAULT_GROUPS_MAX = 10_000;

  /** Default {@link #getQuiesceAfterMs()}, which means twice the election timeout: {@value}. */
  public static final long DEFAULT_QUIESCE_AFTER_MS = -1;

  /** Default {@link #getSnapshotSavesMax()}: {@value}. */
  public static final int DEFAULT_SNAPSHOT_SAVES_MAX = 2;

  /** Default {@link #getSnapshotInstallsMax()}: {@value}. */
  public static final int DEFAULT_SNAPSHOT_INSTALLS_MAX = 2;

  /** Default {@link #getCampaignsMax()}: {@value}. */
  public static final int DEFAULT_CAMPAIGNS_MAX = 128;

  /** Default {@link #getFreeHeapPercentMin()}: {@value}. */
  public static final int DEFAULT_FREE_HEAP_PERCENT_MIN = 20;

  /** The lowest {@code replaceAfterMs}, in election timeouts. */
  private static final int REPLACE_TIMEOUTS_MIN = 3;

  private static final OptionTable TABLE = OptionTable.of(RaftHostOptions.class);
  private static final OptionReader READER = OptionReader.strict(RaftHostOptions.class);

  private String clusterId = RaftOptions.DEFAULT_CLUSTER_ID;
  private String nodeId;
  private String zone;
  private List<Member> nodes = new ArrayList<>();
  private RaftOptions groupDefaults = new RaftOptions();

  @NumericOption(min = 1, max = 1_000_000, help = "Replicas on this node; more are refused.")
  private int groupsMax = DEFAULT_GROUPS_MAX;

  @NumericOption(
      min = 1024 * 1024,
      orZero = true,
      help = "Bytes of pending commands and log caches of all groups; 0: a quarter of the heap.")
  private long memoryBytesMax;

  @NumericOption(
      min = -1,
      max = 86_400_000,
      help =
          "Idle time until a group stops its heartbeats; 0: never; -1: twice the election timeout.")
  private long quiesceAfterMs = DEFAULT_QUIESCE_AFTER_MS;

  @NumericOption(min = 1, max = 1_000, help = "Concurrent snapshot saves; others wait.")
  private int snapshotSavesMax = DEFAULT_SNAPSHOT_SAVES_MAX;

  @NumericOption(min = 1, max = 1_000, help = "Concurrent snapshot installs; others wait.")
  private int snapshotInstallsMax = DEFAULT_SNAPSHOT_INSTALLS_MAX;

  @NumericOption(
      min = 1,
      max = 1_000_000,
      help = "Concurrent elections, wake-ups and replica starts; others wait.")
  private int campaignsMax = DEFAULT_CAMPAIGNS_MAX;

  @NumericOption(max = 1_024, help = "Event loops that the replicas share; 0: one per processor.")
  private int eventLoops;

  @NumericOption(
      max = 2_592_000_000L,
      help =
          "Time after which the replicas of a node that is down are rebuilt elsewhere; 0: never.")
  private long replaceAfterMs;

  @NumericOption(max = 90, help = "Free heap per arriving replica; 0: no check.")
  private int freeHeapPercentMin = DEFAULT_FREE_HEAP_PERCENT_MIN;

  private boolean balanceLeaders = true;
  private boolean openInBackground;

  /** Creates default options. */
  public RaftHostOptions() {}

  /** Copies options. */
  public RaftHostOptions(RaftHostOptions other) {
    clusterId = other.clusterId;
    nodeId = other.nodeId;
    zone = other.zone;
    nodes = new ArrayList<>(other.nodes);
    groupDefaults = new RaftOptions(other.groupDefaults);
    groupsMax = other.groupsMax;
    memoryBytesMax = other.memoryBytesMax;
    quiesceAfterMs = other.quiesceAfterMs;
    snapshotSavesMax = other.snapshotSavesMax;
    snapshotInstallsMax = other.snapshotInstallsMax;
    campaignsMax = other.campaignsMax;
    eventLoops = other.eventLoops;
    replaceAfterMs = other.replaceAfterMs;
    freeHeapPercentMin = other.freeHeapPercentMin;
    balanceLeaders = other.balanceLeaders;
    openInBackground = other.openInBackground;
  }

  /**
   * Reads options from JSON; absent properties keep their defaults.
   *
   * @throws IllegalArgumentException if a key is unknown or a value has the wrong type
   */
  public RaftHostOptions(JsonObject json) {
    JsonObject values = JsonLists.withoutNulls(READER.read(json));
    clusterId = values.getString("clusterId", clusterId);
    nodeId = values.getString("nodeId", nodeId);
    zone = values.getString("zone", zone);
    nodes = JsonLists.objects(values.getJsonArray("nodes"), Member::new);
    groupDefaults = new RaftOptions(values.getJsonObject("groupDefaults", new JsonObject()));
    groupsMax = values.getInteger("groupsMax", groupsMax);
    memoryBytesMax = values.getLong("memoryBytesMax", memoryBytesMax);
    quiesceAfterMs = values.getLong("quiesceAfterMs", quiesceAfterMs);
    snapshotSavesMax = values.getInteger("snapshotSavesMax", snapshotSavesMax);
    snapshotInstallsMax = values.getInteger("snapshotInstallsMax", snapshotInstallsMax);
    campaignsMax = values.getInteger("campaignsMax", campaignsMax);
    eventLoops = values.getInteger("eventLoops", eventLoops);
    replaceAfterMs = values.getLong("replaceAfterMs", replaceAfterMs);
    freeHeapPercentMin = values.getInteger("freeHeapPercentMin", freeHeapPercentMin);
    balanceLeaders = values.getBoolean("balanceLeaders", balanceLeaders);
    openInBackground = values.getBoolean("openInBackground", openInBackground);
  }

  /** Returns the JSON form that {@link #RaftHostOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    return JsonLists.withoutNulls(
        new JsonObject()
            .put("clusterId", clusterId)
            .put("nodeId", nodeId)
            .put("zone", zone)
            .put("nodes", JsonLists.array(nodes, Member::toJson))
            .put("groupDefaults", groupDefaults.toJson())
            .put("groupsMax", groupsMax)
            .put("memoryBytesMax", memoryBytesMax)
            .put("quiesceAfterMs", quiesceAfterMs)
            .put("snapshotSavesMax", snapshotSavesMax)
            .put("snapshotInstallsMax", snapshotInstallsMax)
            .put("campaignsMax", campaignsMax)
            .put("eventLoops", eventLoops)
            .put("replaceAfterMs", replaceAfterMs)
            .put("freeHeapPercentMin", freeHeapPercentMin)
            .put("balanceLeaders", balanceLeaders)
            .put("openInBackground", openInBackground));
  }

  /**
   * Validates every option.
   *
   * @return this
   * @throws IllegalArgumentException with the first invalid option, its value and the allowed
   *     values
   */
  public RaftHostOptions validate() {
    GroupIdentity.requireId("clusterId", clusterId);
    GroupIdentity.requireId("nodeId", nodeId);
    if (zone != null) {
      GroupIdentity.requireId("zone", zone);
    }
    if (nodes.stream().noneMatch(node -> node.getNodeId().equals(nodeId))) {
      throw new IllegalArgumentException(
          format("nodeId '%s' is not among the nodes %s: add it with its address", nodeId, nodes));
    }
    requireDistinctNodes();
    if (nodes.stream().anyMatch(Member::isWitness)) {
      throw new IllegalArgumentException(
          format(
              "nodes is %s, but hosts support no witnesses: list every node as a data member",
              nodes));
    }
    TABLE.validate(this);
    long replaceAfterMsMin = REPLACE_TIMEOUTS_MIN * groupDefaults.getElectionTimeoutMs();
    if (replaceAfterMs != 0 && replaceAfterMs < replaceAfterMsMin) {
      throw new IllegalArgumentException(
          format(
              "replaceAfterMs is %d, which is too short to tell that a node is down: use at least %d, or 0 for no repairs",
              replaceAfterMs, replaceAfterMsMin));
    }
    if (!groupDefaults.getMembers().isEmpty()) {
      throw new IllegalArgumentException(
          "groupDefaults.members is set, but each group has its own members: use nodes instead");
    }
    Member self = self().withPriority(Member.DEFAULT_PRIORITY);
    forGroup(RaftOptions.DEFAULT_GROUP_ID, List.of(self), new GroupOptions());
    return this;
  }

  private void requireDistinctNodes() {
    HashSet<String> seen = new HashSet<>();
    for (Member node : nodes) {
      String address = "address " + node.getHost() + ":" + node.getPort();
      for (String name : List.of("id '" + node.getNodeId() + "'", address)) {
        if (!seen.add(name)) {
          throw new IllegalArgumentException(format("nodes lists the %s twice", name));
        }
      }
    }
  }

  private Member self() {
    return nodes.stream().filter(node -> node.getNodeId().equals(nodeId)).findFirst().orElseThrow();
  }

  /**
   * Returns the options of this node's replica of a group: the {@linkplain #getGroupDefaults()
   * defaults} with the group's overrides and this node's identity.
   *
   * @param members the group's initial members, which do not include a node that joins later
   * @throws IllegalArgumentException if an override or the result is invalid
   */
  @GenIgnore
  public RaftOptions forGroup(String groupId, List<Member> members, GroupOptions group) {
    RaftOptions options =
        group
            .applyTo(groupDefaults)
            .setClusterId(clusterId)
            .setGroupId(groupId)
            .setNodeId(nodeId)
            .setMembers(members);
    if (options.getAddress() == null
        && members.stream().noneMatch(member -> member.getNodeId().equals(nodeId))) {
      String host = self().getHost();
      options.setAddress((host.contains(":") ? "[" + host + "]" : host) + ":" + self().getPort());
    }
    return options.validate();
  }

  /** Returns {@link #getQuiesceAfterMs()} with the default resolved; 0 if groups never quiesce. */
  @GenIgnore
  public long effectiveQuiesceAfterMs() {
    return quiesceAfterMs < 0 ? 2 * groupDefaults.getElectionTimeoutMs() : quiesceAfterMs;
  }

  /** Returns {@link #getMemoryBytesMax()} with the default resolved. */
  @GenIgnore
  public long effectiveMemoryBytesMax() {
    return memoryBytesMax == 0 ? Runtime.getRuntime().maxMemory() / 4 : memoryBytesMax;
  }

  /** Returns the cluster id. Nodes of other clusters are rejected. */
  public String getClusterId() {
    return clusterId;
  }

  /** Sets {@linkplain #getClusterId() the cluster id}. */
  public RaftHostOptions setClusterId(String clusterId) {
    this.clusterId = clusterId;
    return this;
  }

  /** Returns this node's id. There is no default. */
  public String getNodeId() {
    return nodeId;
  }

  /** Sets {@linkplain #getNodeId() the node id}. */
  public RaftHostOptions setNodeId(String nodeId) {
    this.nodeId = nodeId;
    return this;
  }

  /**
   * Returns the label that this node shares with those that can fail together with it, such as a
   * rack or an availability zone. Placement avoids a quorum in one zone. By default (null) the node
   * is a zone of its own.
   */
  public String getZone() {
    return zone;
  }

  /** Sets {@linkplain #getZone() the zone}, which has the syntax of a node id. */
  public RaftHostOptions setZone(String zone) {
    this.zone = zone;
    return this;
  }

  /**
   * Returns the nodes of the cluster with their addresses and election priorities, including this
   * node. The others learn of a new node when it contacts them.
   */
  public List<Member> getNodes() {
    return nodes;
  }

  /** Sets {@linkplain #getNodes() the nodes}. */
  public RaftHostOptions setNodes(List<Member> nodes) {
    this.nodes = new ArrayList<>(nodes);
    return this;
  }

  /** Adds one of the {@linkplain #getNodes() nodes}. */
  public RaftHostOptions addNode(Member node) {
    nodes.add(node);
    return this;
  }

  /**
   * Returns the options of every group, unless {@link GroupOptions#getOverrides()} replaces them.
   * Their timing also applies to the host. Their cluster, group and node ids are ignored.
   */
  public RaftOptions getGroupDefaults() {
    return groupDefaults;
  }

  /** Sets {@linkplain #getGroupDefaults() the defaults of the groups}. */
  public RaftHostOptions setGroupDefaults(RaftOptions groupDefaults) {
    this.groupDefaults = new RaftOptions(groupDefaults);
    return this;
  }

  /** Returns the limit on replicas on this node. It applies when a replica is added. */
  public int getGroupsMax() {
    return groupsMax;
  }

  /** Sets {@linkplain #getGroupsMax() the limit on replicas}. */
  public RaftHostOptions setGroupsMax(int groupsMax) {
    this.groupsMax = groupsMax;
    return this;
  }

  /**
   * Returns the limit on the pending commands and log caches of all replicas, in bytes; 0 (the
   * default) means a quarter of the heap. At the limit the caches shrink, and then the groups with
   * the most pending bytes reject commands as overloaded.
   */
  public long getMemoryBytesMax() {
    return memoryBytesMax;
  }

  /** Sets {@linkplain #getMemoryBytesMax() the memory limit}. */
  public RaftHostOptions setMemoryBytesMax(long memoryBytesMax) {
    this.memoryBytesMax = memoryBytesMax;
    return this;
  }

  /**
   * Returns how long a group must be idle before it stops its heartbeats, in milliseconds. 0
   * disables quiescence, and -1 (the default) means twice the election timeout.
   */
  public long getQuiesceAfterMs() {
    return quiesceAfterMs;
  }

  /** Sets {@linkplain #getQuiesceAfterMs() the idle time}. */
  public RaftHostOptions setQuiesceAfterMs(long quiesceAfterMs) {
    this.quiesceAfterMs = quiesceAfterMs;
    return this;
  }

  /** Returns how many replicas may save a snapshot at a time. */
  public int getSnapshotSavesMax() {
    return snapshotSavesMax;
  }

  /** Sets {@linkplain #getSnapshotSavesMax() the limit on saves}. */
  public RaftHostOptions setSnapshotSavesMax(int snapshotSavesMax) {
    this.snapshotSavesMax = snapshotSavesMax;
    return this;
  }

  /** Returns how many replicas may install a snapshot from a peer at a time. */
  public int getSnapshotInstallsMax() {
    return snapshotInstallsMax;
  }

  /** Sets {@linkplain #getSnapshotInstallsMax() the limit on installs}. */
  public RaftHostOptions setSnapshotInstallsMax(int snapshotInstallsMax) {
    this.snapshotInstallsMax = snapshotInstallsMax;
    return this;
  }

  /** Returns how many replicas may campaign, wake after a node failure, or start at a time. */
  public int getCampaignsMax() {
    return campaignsMax;
  }

  /** Sets {@linkplain #getCampaignsMax() the limit on campaigns}. */
  public RaftHostOptions setCampaignsMax(int campaignsMax) {
    this.campaignsMax = campaignsMax;
    return this;
  }

  /** Returns the number of event loops that the replicas share; 0 for one per processor. */
  public int getEventLoops() {
    return eventLoops;
  }

  /** Sets {@linkplain #getEventLoops() the number of event loops}. */
  public RaftHostOptions setEventLoops(int eventLoops) {
    this.eventLoops = eventLoops;
    return this;
  }

  /**
   * Returns how long a node may be down, in milliseconds, before its replicas are rebuilt on other
   * nodes; 0 (the default) means never. The value on the registry's leader applies, so set it on
   * all nodes. A drained node is spared, and nothing moves while a zone or half of the nodes are
   * down.
   */
  public long getReplaceAfterMs() {
    return replaceAfterMs;
  }

  /** Sets {@linkplain #getReplaceAfterMs() the time until a repair}. */
  public RaftHostOptions setReplaceAfterMs(long replaceAfterMs) {
    this.replaceAfterMs = replaceAfterMs;
    return this;
  }

  /**
   * Returns the percentage of this node's heap that must be free for each replica that a repair,
   * decommission or rebalance is adding to it; 0 turns the check off. A replica whose stored size
   * approaches that share needs several. While a step waits for heap, the node runs full garbage
   * collections at growing intervals. {@link RaftHost#moveReplica} makes no such check.
   */
  public int getFreeHeapPercentMin() {
    return freeHeapPercentMin;
  }

  /** Sets {@linkplain #getFreeHeapPercentMin() the free heap per arriving replica}. */
  public RaftHostOptions setFreeHeapPercentMin(int freeHeapPercentMin) {
    this.freeHeapPercentMin = freeHeapPercentMin;
    return this;
  }

  /**
   * Returns whether this node transfers leaderships to nodes that lead fewer groups. A drained node
   * transfers them in any case.
   */
  public boolean isBalanceLeaders() {
    return balanceLeaders;
  }

  /** Sets {@linkplain #isBalanceLeaders() whether to balance leaders}. */
  public RaftHostOptions setBalanceLeaders(boolean balanceLeaders) {
    this.balanceLeaders = balanceLeaders;
    return this;
  }

  /**
   * Returns whether {@link RaftHost#start} completes before the stored replicas are open. {@link
   * RaftHost#replica} then returns null for those that are still dormant.
   */
  public boolean isOpenInBackground() {
    return openInBackground;
  }

  /** Sets {@linkplain #isOpenInBackground() whether the start waits for no replica}. */
  public RaftHostOptions setOpenInBackground(boolean openInBackground) {
    this.openInBackground = openInBackground;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
