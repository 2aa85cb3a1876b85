package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.annotations.GenIgnore;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.ThreadingModel;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerResolver;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The configuration of a group member. Every limit has a default, and its name includes its unit.
 * {@link #validate()} is called before a node starts.
 */
@DataObject
@JsonGen(publicConverter = false)
public class RaftOptions {
  /** Default {@link #getClusterId()}: {@value}. */
  public static final String DEFAULT_CLUSTER_ID = "vertx-raft";

  /** Default {@link #getGroupId()}: {@value}. */
  public static final String DEFAULT_GROUP_ID = "default";

  /** Default {@link #getElectionTimeoutMs()}: {@value}. */
  public static final long DEFAULT_ELECTION_TIMEOUT_MS = 1_000;

  /** Default {@link #getHeartbeatIntervalMs()}: {@value}. */
  public static final long DEFAULT_HEARTBEAT_INTERVAL_MS = 100;

  /** Default {@link #getCommandBytesMax()}: {@value}. */
  public static final int DEFAULT_COMMAND_BYTES_MAX = 4 * 1024 * 1024;

  /** Default {@link #getProposalsInFlightMax()}: {@value}. */
  public static final int DEFAULT_PROPOSALS_IN_FLIGHT_MAX = 65_536;

  /** Default {@link #getProposalBytesInFlightMax()}: {@value}. */
  public static final long DEFAULT_PROPOSAL_BYTES_IN_FLIGHT_MAX = 64L * 1024 * 1024;

  /** Default {@link #getAppendEntriesMax()}: {@value}. */
  public static final int DEFAULT_APPEND_ENTRIES_MAX = 1_024;

  /** Default {@link #getAppendBytesMax()}: {@value}. */
  public static final int DEFAULT_APPEND_BYTES_MAX = 256 * 1024;

  /** Default {@link #getReplicationMessagesInFlightMax()}: {@value}. */
  public static final int DEFAULT_REPLICATION_MESSAGES_IN_FLIGHT_MAX = 256;

  /** Default {@link #getReplicationBytesInFlightMax()}: {@value}. */
  public static final long DEFAULT_REPLICATION_BYTES_IN_FLIGHT_MAX = 8L * 1024 * 1024;

  /** Default {@link #getLogCacheBytesMax()}: {@value}. */
  public static final long DEFAULT_LOG_CACHE_BYTES_MAX = 32L * 1024 * 1024;

  /** Default {@link #getWitnessLogBytesMax()}: {@value}. */
  public static final long DEFAULT_WITNESS_LOG_BYTES_MAX = 1024L * 1024 * 1024;

  /** Default {@link #getApplyEntriesMax()}: {@value}. */
  public static final int DEFAULT_APPLY_ENTRIES_MAX = 1_024;

  /** Default {@link #getApplyBytesMax()}: {@value}. */
  public static final long DEFAULT_APPLY_BYTES_MAX = 4L * 1024 * 1024;

  /** Default {@link #getApplyTimeoutMs()}: {@value}. */
  public static final long DEFAULT_APPLY_TIMEOUT_MS = 10_000;

  /** Default {@link #getReadTimeoutMs()}: {@value}. */
  public static final long DEFAULT_READ_TIMEOUT_MS = 10_000;

  /** Default {@link #getReadsInFlightMax()}: {@value}. */
  public static final int DEFAULT_READS_IN_FLIGHT_MAX = 65_536;

  /** Default {@link #getWatchesMax()}: {@value}. */
  public static final int DEFAULT_WATCHES_MAX = 10_000;

  /** Default {@link #getClockDriftMaxPercent()}: {@value}. */
  public static final int DEFAULT_CLOCK_DRIFT_MAX_PERCENT = 10;

  /** Default {@link #getTransferTimeoutMs()}: {@value}. */
  public static final long DEFAULT_TRANSFER_TIMEOUT_MS = 10_000;

  /** Default {@link #isForwardToLeader()}: {@value}. */
  public static final boolean DEFAULT_FORWARD_TO_LEADER = true;

  /** Default {@link #getStateMachineThreading()}: the event loop. */
  public static final ThreadingModel DEFAULT_STATE_MACHINE_THREADING = ThreadingModel.EVENT_LOOP;

  /** Default {@link #getBootstrap()}: only on request. */
  public static final Bootstrap DEFAULT_BOOTSTRAP = Bootstrap.NEVER;

  /** Default {@link #getRestartCheck()}: best effort. */
  public static final RestartCheck DEFAULT_RESTART_CHECK = RestartCheck.BEST_EFFORT;

  /** Default {@link #getReplicaCheckIntervalMs()}: 20 seconds. */
  public static final long DEFAULT_REPLICA_CHECK_INTERVAL_MS = 20_000;

  /** Default {@link #getDivergenceAction()}: automatic. */
  public static final DivergenceAction DEFAULT_DIVERGENCE_ACTION = DivergenceAction.AUTO;

  private static final OptionTable TABLE = OptionTable.of(RaftOptions.class);

  private static final OptionReader READER = OptionReader.of(RaftOptions.class);

  private String clusterId = DEFAULT_CLUSTER_ID;
  private String groupId = DEFAULT_GROUP_ID;
  private String nodeId;
  private List<Member> members = new ArrayList<>();
  private Bootstrap bootstrap = DEFAULT_BOOTSTRAP;
  private RestartCheck restartCheck = DEFAULT_RESTART_CHECK;

  @NumericOption(
      max = 86_400_000,
      help = "Interval of checksum comparisons while commands are applied; 0: only on demand.")
  private long replicaCheckIntervalMs = DEFAULT_REPLICA_CHECK_INTERVAL_MS;

  private DivergenceAction divergenceAction = DEFAULT_DIVERGENCE_ACTION;
  private String address;
  private String addressPattern;
  private PeerResolver peerResolver;

  @NumericOption(
      min = 10,
      max = 600_000,
      help =
          "Leader silence before a follower starts an election, randomized between 1 and 1.5"
              + " times this value.")
  private long electionTimeoutMs = DEFAULT_ELECTION_TIMEOUT_MS;

  @NumericOption(
      min = 1,
      max = 300_000,
      atMostHalfOf = "electionTimeoutMs",
      help = "Interval between leader heartbeats.")
  private long heartbeatIntervalMs = DEFAULT_HEARTBEAT_INTERVAL_MS;

  @NumericOption(min = 1, max = 512L * 1024 * 1024)
  private int commandBytesMax = DEFAULT_COMMAND_BYTES_MAX;

  @NumericOption(min = 1, help = "Pending commands proposed on this member; more are rejected.")
  private int proposalsInFlightMax = DEFAULT_PROPOSALS_IN_FLIGHT_MAX;

  @NumericOption(
      min = 1,
      atLeast = "commandBytesMax",
      help = "Bytes of pending commands proposed on this member.")
  private long proposalBytesInFlightMax = DEFAULT_PROPOSAL_BYTES_IN_FLIGHT_MAX;

  @NumericOption(min = 1, max = 1_000_000, help = "Entries per AppendEntries message.")
  private int appendEntriesMax = DEFAULT_APPEND_ENTRIES_MAX;

  @NumericOption(
      min = 1,
      max = 64L * 1024 * 1024,
      help = "Entry bytes per AppendEntries message; one entry always fits.")
  private int appendBytesMax = DEFAULT_APPEND_BYTES_MAX;

  @NumericOption(
      min = 1,
      max = 100_000,
      help = "Pipelining window: unacknowledged AppendEntries messages per follower.")
  private int replicationMessagesInFlightMax = DEFAULT_REPLICATION_MESSAGES_IN_FLIGHT_MAX;

  @NumericOption(min = 1, help = "Unacknowledged bytes per follower.")
  private long replicationBytesInFlightMax = DEFAULT_REPLICATION_BYTES_IN_FLIGHT_MAX;

  @NumericOption(
      help = "Cache of recent durable entries for lagging followers and the state machine.")
  private long logCacheBytesMax = DEFAULT_LOG_CACHE_BYTES_MAX;

  @NumericOption(min = 1, help = "Log that a witness retains for data members that are behind.")
  private long witnessLogBytesMax = DEFAULT_WITNESS_LOG_BYTES_MAX;

  @NumericOption(
      help = "Limit of a model's state on the heap, or of all on a host; 0: derived from -Xmx.")
  private long stateBytesMax;

  @NumericOption(min = 1, max = 1_000_000)
  private int applyEntriesMax = DEFAULT_APPLY_ENTRIES_MAX;

  @NumericOption(min = 1)
  private long applyBytesMax = DEFAULT_APPLY_BYTES_MAX;

  @NumericOption(
      min = 1,
      max = 86_400_000,
      help = "Time until a pending write fails with an unknown outcome.")
  private long applyTimeoutMs = DEFAULT_APPLY_TIMEOUT_MS;

  @NumericOption(min = 1, max = 86_400_000, help = "Time until a pending read is rejected.")
  private long readTimeoutMs = DEFAULT_READ_TIMEOUT_MS;

  @NumericOption(min = 1, help = "Pending reads on this member; more are rejected.")
  private int readsInFlightMax = DEFAULT_READS_IN_FLIGHT_MAX;

  @NumericOption(min = 1, help = "Watches waiting for events on this member; more are rejected.")
  private int watchesMax = DEFAULT_WATCHES_MAX;

  @NumericOption(
      max = 100,
      help = "Bound on monotonic clock drift between members, which leases rely on.")
  private int clockDriftMaxPercent = DEFAULT_CLOCK_DRIFT_MAX_PERCENT;

  @NumericOption(
      min = 1,
      max = 86_400_000,
      help = "Time for the target of a leadership transfer to catch up.")
  private long transferTimeoutMs = DEFAULT_TRANSFER_TIMEOUT_MS;

  @NumericOption(
      max = 86_400_000,
      help =
          "Storage is stalled if writes are pending and none completes for this long. A"
              + " stalled leader transfers leadership and steps down, unless the others are slow"
              + " too; a stalled member does not campaign. 0: twice the election timeout.")
  private long storageStallMs;

  @NumericOption private int compressFromBytes;
  private SessionTableOptions sessions = new SessionTableOptions();
  private SnapshotOptions snapshots = new SnapshotOptions();
  private boolean forwardToLeader = DEFAULT_FORWARD_TO_LEADER;
  private boolean autoFinalizeUpgrade;
  private ThreadingModel stateMachineThreading = DEFAULT_STATE_MACHINE_THREADING;

  /** Creates default options. The node id and the members must still be set. */
  public RaftOptions() {}

  /** Copies options. */
  public RaftOptions(RaftOptions other) {
    TABLE.copy(other, this);
    // As in JSON, null stands for the default.
    clusterId = Objects.requireNonNullElse(other.clusterId, clusterId);
    groupId = Objects.requireNonNullElse(other.groupId, groupId);
    nodeId = other.nodeId;
    bootstrap = Objects.requireNonNullElse(other.bootstrap, bootstrap);
    restartCheck = Objects.requireNonNullElse(other.restartCheck, restartCheck);
    divergenceAction = Objects.requireNonNullElse(other.divergenceAction, divergenceAction);
    address = other.address;
    addressPattern = other.addressPattern;
    forwardToLeader = other.forwardToLeader;
    autoFinalizeUpgrade = other.autoFinalizeUpgrade;
    stateMachineThreading =
        Objects.requireNonNullElse(other.stateMachineThreading, stateMachineThreading);
    members = new ArrayList<>(other.members);
    sessions = new SessionTableOptions(other.sessions);
    snapshots = new SnapshotOptions(other.snapshots);
    peerResolver = other.peerResolver;
  }

  /**
   * Reads options from JSON; absent properties keep their defaults.
   *
   * @throws IllegalArgumentException for a misspelled key, a value that cannot be read, or a {@code
   *     clusterId} or {@code groupId} that is not a string under exactly that name
   */
  public RaftOptions(JsonObject json) {
    OptionReader.requireExactIds(json, "clusterId", "groupId");
    RaftOptionsConverter.fromJson(READER.read(json), this);
  }

  /** Returns the JSON form that {@link #RaftOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    RaftOptionsConverter.toJson(this, json);
    return json;
  }

  /**
   * Validates every option and the constraints between options.
   *
   * @return this
   * @throws IllegalArgumentException with the first invalid option, its value and the allowed
   *     values
   */
  public RaftOptions validate() {
    GroupIdentity.requireId("clusterId", clusterId);
    GroupIdentity.requireId("groupId", groupId);
    GroupIdentity.requireId("nodeId", nodeId);
    AddressPattern.check(addressPattern, peerResolver);
    Member.validateAll(members, nodeId, address == null ? patternAddress() : address);
    if (bootstrap == null) {
      throw new IllegalArgumentException("bootstrap is null: use AUTO or NEVER");
    }
    TABLE.validate(this);
    if (restartCheck == null) {
      throw new IllegalArgumentException("restartCheck is null: use BEST_EFFORT or STRICT");
    }
    if (divergenceAction == null) {
      throw new IllegalArgumentException("divergenceAction is null: use AUTO, ALARM or ISOLATE");
    }
    sessions.validate();
    snapshots.validate();
    if (stateMachineThreading == null) {
      throw new IllegalArgumentException("stateMachineThreading is missing");
    }
    return this;
  }

  /** Returns the cluster id. Members of other clusters are rejected. */
  public String getClusterId() {
    return clusterId;
  }

  /** Sets the {@linkplain #getClusterId() cluster id}. */
  public RaftOptions setClusterId(String clusterId) {
    this.clusterId = clusterId;
    return this;
  }

  /** Returns the id of the Raft group within the cluster. */
  public String getGroupId() {
    return groupId;
  }

  /** Sets the {@linkplain #getGroupId() group id}. */
  public RaftOptions setGroupId(String groupId) {
    this.groupId = groupId;
    return this;
  }

  /** Returns this member's id. There is no default. */
  public String getNodeId() {
    return nodeId;
  }

  /** Sets the {@linkplain #getNodeId() node id}. */
  public RaftOptions setNodeId(String nodeId) {
    this.nodeId = nodeId;
    return this;
  }

  /**
   * Returns the initial members, which bootstrap the group; the list must be the same on every
   * member. Afterwards it only supplies addresses: the log records the membership, and only {@link
   * RaftNode#changeMembership} changes it.
   */
  public List<Member> getMembers() {
    return members;
  }

  /** Sets the {@linkplain #getMembers() members}. */
  public RaftOptions setMembers(List<Member> members) {
    this.members = new ArrayList<>(members);
    return this;
  }

  /** Adds one of the {@linkplain #getMembers() members}. */
  public RaftOptions addMember(Member member) {
    members.add(member);
    return this;
  }

  /**
   * Returns how often members {@linkplain RaftNode#checkReplicas() compare checksums} while
   * commands are applied, in milliseconds; 0 for only on demand.
   */
  public long getReplicaCheckIntervalMs() {
    return replicaCheckIntervalMs;
  }

  /** Sets {@link #getReplicaCheckIntervalMs()}. */
  public RaftOptions setReplicaCheckIntervalMs(long replicaCheckIntervalMs) {
    this.replicaCheckIntervalMs = replicaCheckIntervalMs;
    return this;
  }

  /** Returns what this member does when its checksums differ from those of the majority. */
  public DivergenceAction getDivergenceAction() {
    return divergenceAction;
  }

  /** Sets {@link #getDivergenceAction()}. */
  public RaftOptions setDivergenceAction(DivergenceAction divergenceAction) {
    this.divergenceAction = divergenceAction;
    return this;
  }

  /**
   * Returns whether this node requests a new group at every start with empty storage. Keep the
   * default {@link Bootstrap#NEVER} wherever data matters.
   */
  public Bootstrap getBootstrap() {
    return bootstrap;
  }

  /** Sets {@linkplain #getBootstrap() whether an empty node may create a group}. */
  public RaftOptions setBootstrap(Bootstrap bootstrap) {
    this.bootstrap = bootstrap;
    return this;
  }

  /** Returns how a starting member finds out whether its directory was rolled back. */
  public RestartCheck getRestartCheck() {
    return restartCheck;
  }

  /** Sets {@link #getRestartCheck()}. */
  public RaftOptions setRestartCheck(RestartCheck restartCheck) {
    this.restartCheck = restartCheck;
    return this;
  }

  /**
   * Returns the advertised address of this node as {@code host:port}; null (the default) uses its
   * entry in {@link #getMembers()}. A node that is not listed there waits at this address until
   * {@link RaftNode#changeMembership} adds it.
   */
  public String getAddress() {
    return address;
  }

  /** Sets the {@linkplain #getAddress() advertised address}. */
  public RaftOptions setAddress(String address) {
    this.address = address == null || address.isBlank() ? null : address.strip();
    return this;
  }

  /**
   * Returns the pattern that maps a node id to its address, such as <code>{id}.raft:7100</code>;
   * null by default. The host name is resolved on every connection attempt. The pattern also gives
   * this node's address if neither {@link #getAddress()} nor {@link #getMembers()} does.
   */
  public String getAddressPattern() {
    return addressPattern;
  }

  /** Sets the {@linkplain #getAddressPattern() address pattern}. */
  public RaftOptions setAddressPattern(String addressPattern) {
    this.addressPattern =
        addressPattern == null || addressPattern.isBlank() ? null : addressPattern.strip();
    return this;
  }

  /**
   * Returns the resolver of member addresses; null (the default) uses {@link #getAddressPattern()}.
   * It has no JSON form.
   */
  @GenIgnore
  public PeerResolver getPeerResolver() {
    return peerResolver;
  }

  /** Sets the {@linkplain #getPeerResolver() resolver of member addresses}. */
  @GenIgnore
  public RaftOptions setPeerResolver(PeerResolver peerResolver) {
    this.peerResolver = peerResolver;
    return this;
  }

  /** Returns this node's address from the pattern; null if it is listed or there is no pattern. */
  private String patternAddress() {
    boolean isListed = members.stream().anyMatch(member -> member.getNodeId().equals(nodeId));
    return addressPattern == null || isListed
        ? null
        : addressPattern.replace(PeerResolver.ID, nodeId);
  }

  /**
   * Returns how long a follower waits for the leader before it starts an election. Each wait is
   * randomized between 1 and 1.5 times this value (§5.2). Choose at least ten times the round-trip
   * time plus one fsync. Members may differ, so a rolling restart can change it.
   */
  public long getElectionTimeoutMs() {
    return electionTimeoutMs;
  }

  /** Sets the {@linkplain #getElectionTimeoutMs() election timeout} in milliseconds. */
  public RaftOptions setElectionTimeoutMs(long electionTimeoutMs) {
    this.electionTimeoutMs = electionTimeoutMs;
    return this;
  }

  /** Returns the interval between leader heartbeats; at most half the election timeout. */
  public long getHeartbeatIntervalMs() {
    return heartbeatIntervalMs;
  }

  /** Sets the {@linkplain #getHeartbeatIntervalMs() heartbeat interval} in milliseconds. */
  public RaftOptions setHeartbeatIntervalMs(long heartbeatIntervalMs) {
    this.heartbeatIntervalMs = heartbeatIntervalMs;
    return this;
  }

  /**
   * Returns the maximum command size in bytes. With the bundled transports, {@code messageBytesMax}
   * must exceed it by 1 KiB. Otherwise commands that do not fit are rejected, and this is logged at
   * startup.
   */
  public int getCommandBytesMax() {
    return commandBytesMax;
  }

  /** Sets the {@linkplain #getCommandBytesMax() maximum command size}. */
  public RaftOptions setCommandBytesMax(int commandBytesMax) {
    this.commandBytesMax = commandBytesMax;
    return this;
  }

  /** Returns the limit on pending commands proposed here; more are rejected as overloaded. */
  public int getProposalsInFlightMax() {
    return proposalsInFlightMax;
  }

  /** Sets the {@linkplain #getProposalsInFlightMax() limit of commands in flight}. */
  public RaftOptions setProposalsInFlightMax(int proposalsInFlightMax) {
    this.proposalsInFlightMax = proposalsInFlightMax;
    return this;
  }

  /** Returns the limit on the total size of pending commands proposed here, in bytes. */
  public long getProposalBytesInFlightMax() {
    return proposalBytesInFlightMax;
  }

  /** Sets the {@linkplain #getProposalBytesInFlightMax() limit of bytes in flight}. */
  public RaftOptions setProposalBytesInFlightMax(long proposalBytesInFlightMax) {
    this.proposalBytesInFlightMax = proposalBytesInFlightMax;
    return this;
  }

  /** Returns the maximum number of entries in one AppendEntries message. */
  public int getAppendEntriesMax() {
    return appendEntriesMax;
  }

  /** Sets the {@linkplain #getAppendEntriesMax() entries per message}. */
  public RaftOptions setAppendEntriesMax(int appendEntriesMax) {
    this.appendEntriesMax = appendEntriesMax;
    return this;
  }

  /** Returns the maximum entry bytes in one AppendEntries message; one entry always fits. */
  public int getAppendBytesMax() {
    return appendBytesMax;
  }

  /** Sets the {@linkplain #getAppendBytesMax() bytes per message}. */
  public RaftOptions setAppendBytesMax(int appendBytesMax) {
    this.appendBytesMax = appendBytesMax;
    return this;
  }

  /** Returns the pipelining window: unacknowledged AppendEntries messages per follower. */
  public int getReplicationMessagesInFlightMax() {
    return replicationMessagesInFlightMax;
  }

  /** Sets the {@linkplain #getReplicationMessagesInFlightMax() window} in messages. */
  public RaftOptions setReplicationMessagesInFlightMax(int replicationMessagesInFlightMax) {
    this.replicationMessagesInFlightMax = replicationMessagesInFlightMax;
    return this;
  }

  /**
   * Returns the pipelining window in unacknowledged bytes per follower. It should cover the
   * bandwidth-delay product, including fsync time: 8 MiB saturates a 1 Gbit/s link at 60 ms.
   */
  public long getReplicationBytesInFlightMax() {
    return replicationBytesInFlightMax;
  }

  /** Sets the {@linkplain #getReplicationBytesInFlightMax() window} in bytes. */
  public RaftOptions setReplicationBytesInFlightMax(long replicationBytesInFlightMax) {
    this.replicationBytesInFlightMax = replicationBytesInFlightMax;
    return this;
  }

  /** Returns the size of the cache of recent entries for lagging followers and state machines. */
  public long getLogCacheBytesMax() {
    return logCacheBytesMax;
  }

  /** Sets the {@linkplain #getLogCacheBytesMax() log cache}. */
  public RaftOptions setLogCacheBytesMax(long logCacheBytesMax) {
    this.logCacheBytesMax = logCacheBytesMax;
    return this;
  }

  /** Returns how much log a witness retains for lagging data members before it is full. */
  public long getWitnessLogBytesMax() {
    return witnessLogBytesMax;
  }

  /** Sets the {@linkplain #getWitnessLogBytesMax() limit of a witness}. */
  public RaftOptions setWitnessLogBytesMax(long witnessLogBytesMax) {
    this.witnessLogBytesMax = witnessLogBytesMax;
    return this;
  }

  /**
   * Returns the heap that a model's state may take, or all on a host; 0 derives it from {@code
   * -Xmx}.
   */
  public long getStateBytesMax() {
    return stateBytesMax;
  }

  /** Sets this node's {@linkplain #getStateBytesMax() limit}. A group keeps to its lowest one. */
  public RaftOptions setStateBytesMax(long stateBytesMax) {
    this.stateBytesMax = stateBytesMax;
    return this;
  }

  /** Returns the maximum number of commands in one state machine batch. */
  public int getApplyEntriesMax() {
    return applyEntriesMax;
  }

  /** Sets the {@linkplain #getApplyEntriesMax() batch limit} in commands. */
  public RaftOptions setApplyEntriesMax(int applyEntriesMax) {
    this.applyEntriesMax = applyEntriesMax;
    return this;
  }

  /** Returns the maximum bytes in one state machine batch; one command always fits. */
  public long getApplyBytesMax() {
    return applyBytesMax;
  }

  /** Sets the {@linkplain #getApplyBytesMax() batch limit} in bytes. */
  public RaftOptions setApplyBytesMax(long applyBytesMax) {
    this.applyBytesMax = applyBytesMax;
    return this;
  }

  /** Returns the time after which a pending {@code apply} fails with an unknown outcome. */
  public long getApplyTimeoutMs() {
    return applyTimeoutMs;
  }

  /** Sets the {@linkplain #getApplyTimeoutMs() apply timeout} in milliseconds. */
  public RaftOptions setApplyTimeoutMs(long applyTimeoutMs) {
    this.applyTimeoutMs = applyTimeoutMs;
    return this;
  }

  /** Returns the time after which a pending {@code read} is rejected. */
  public long getReadTimeoutMs() {
    return readTimeoutMs;
  }

  /** Sets the {@linkplain #getReadTimeoutMs() read timeout} in milliseconds. */
  public RaftOptions setReadTimeoutMs(long readTimeoutMs) {
    this.readTimeoutMs = readTimeoutMs;
    return this;
  }

  /** Returns the limit on pending reads on this member; more are rejected as overloaded. */
  public int getReadsInFlightMax() {
    return readsInFlightMax;
  }

  /** Sets the {@linkplain #getReadsInFlightMax() limit of reads in flight}. */
  public RaftOptions setReadsInFlightMax(int readsInFlightMax) {
    this.readsInFlightMax = readsInFlightMax;
    return this;
  }

  /** Returns the limit on watches waiting on this member; more are rejected as overloaded. */
  public int getWatchesMax() {
    return watchesMax;
  }

  /** Sets the {@linkplain #getWatchesMax() limit on waiting watches}. */
  public RaftOptions setWatchesMax(int watchesMax) {
    this.watchesMax = watchesMax;
    return this;
  }

  /**
   * Returns the clock drift bound that leases rely on: how much faster one member's monotonic clock
   * may run than another's, in percent. The leader measures drift and excludes members that exceed
   * the bound; without a quorum within it, lease reads fall back to ReadIndex. Use the same value
   * on every member.
   */
  public int getClockDriftMaxPercent() {
    return clockDriftMaxPercent;
  }

  /** Sets the {@linkplain #getClockDriftMaxPercent() clock drift bound}. */
  public RaftOptions setClockDriftMaxPercent(int clockDriftMaxPercent) {
    this.clockDriftMaxPercent = clockDriftMaxPercent;
    return this;
  }

  /**
   * Returns how long the target of a leadership transfer may take to catch up. Commands continue
   * meanwhile and pause only for the final step, for at most one election timeout.
   */
  public long getTransferTimeoutMs() {
    return transferTimeoutMs;
  }

  /** Sets the {@linkplain #getTransferTimeoutMs() transfer timeout} in milliseconds. */
  public RaftOptions setTransferTimeoutMs(long transferTimeoutMs) {
    this.transferTimeoutMs = transferTimeoutMs;
    return this;
  }

  /**
   * Returns how long storage may have pending writes without completing any before it counts as
   * stalled. A leader with stalled storage transfers leadership and steps down, and a member with
   * stalled storage does not campaign. 0 (the default) means twice the election timeout.
   */
  public long getStorageStallMs() {
    return storageStallMs;
  }

  /** Sets the {@linkplain #getStorageStallMs() storage stall timeout} in milliseconds. */
  public RaftOptions setStorageStallMs(long storageStallMs) {
    this.storageStallMs = storageStallMs;
    return this;
  }

  /**
   * Returns the size in bytes from which commands are deflated in the log and in messages, if that
   * makes them smaller; 0 disables compression.
   */
  public int getCompressFromBytes() {
    return compressFromBytes;
  }

  /** Sets the {@linkplain #getCompressFromBytes() compression threshold}. */
  public RaftOptions setCompressFromBytes(int compressFromBytes) {
    this.compressFromBytes = compressFromBytes;
    return this;
  }

  /** Returns the limits of the group's session table. */
  public SessionTableOptions getSessions() {
    return sessions;
  }

  /** Sets the {@linkplain #getSessions() session table limits}; copied. */
  public RaftOptions setSessions(SessionTableOptions sessions) {
    this.sessions = new SessionTableOptions(sessions);
    return this;
  }

  /** Returns the options for taking, retaining and transferring snapshots. */
  public SnapshotOptions getSnapshots() {
    return snapshots;
  }

  /** Sets the {@linkplain #getSnapshots() snapshot options}; copied. */
  public RaftOptions setSnapshots(SnapshotOptions snapshots) {
    this.snapshots = new SnapshotOptions(snapshots);
    return this;
  }

  /** Returns whether a member that is not the leader forwards commands to the leader. */
  public boolean isForwardToLeader() {
    return forwardToLeader;
  }

  /** Sets whether to {@linkplain #isForwardToLeader() forward}. */
  public RaftOptions setForwardToLeader(boolean forwardToLeader) {
    this.forwardToLeader = forwardToLeader;
    return this;
  }

  /**
   * Returns whether this member, as leader, {@linkplain RaftNode#finalizeUpgrade() finalizes an
   * upgrade} as soon as every member runs the new release. False by default, which keeps a rollback
   * possible.
   */
  public boolean isAutoFinalizeUpgrade() {
    return autoFinalizeUpgrade;
  }

  /** Sets {@link #isAutoFinalizeUpgrade()}. */
  public RaftOptions setAutoFinalizeUpgrade(boolean autoFinalizeUpgrade) {
    this.autoFinalizeUpgrade = autoFinalizeUpgrade;
    return this;
  }

  /**
   * Returns where the state machine runs: on its own event loop (it must not block), on a worker
   * thread, or on a virtual thread (Java 21 and later).
   */
  public ThreadingModel getStateMachineThreading() {
    return stateMachineThreading;
  }

  /** Sets {@linkplain #getStateMachineThreading() where the state machine runs}. */
  public RaftOptions setStateMachineThreading(ThreadingModel stateMachineThreading) {
    this.stateMachineThreading = stateMachineThreading;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
