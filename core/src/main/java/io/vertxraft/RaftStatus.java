package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.annotations.GenIgnore;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.status.OwnAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A consistent view of a member's state and its knowledge of the group. */
@DataObject
@JsonGen(publicConverter = false)
public class RaftStatus {
  /** The {@linkplain #getAttributes() attribute} with the URL of the member's console. */
  public static final String CONSOLE_URL = "consoleUrl";

  /** The {@linkplain #getAttributes() attribute} with a warning that consoles show prominently. */
  public static final String WARNING = "warning";

  private String clusterId;
  private String groupId;
  private String nodeId;
  private NodeState state = NodeState.STARTING;
  private String failure;
  private RaftRole role = RaftRole.FOLLOWER;
  private long term;
  private String votedFor;
  private String leaderId;
  private boolean leaderReady;
  private boolean leaderChanging;
  private long roleSinceMs;
  private long leaderContactAgeMs = -1;
  private long firstIndex = 1;
  private long lastIndex;
  private long durableIndex;
  private long commitIndex;
  private long appliedIndex;
  private int proposalsInFlight;
  private long proposalBytesInFlight;
  private long commandsApplied;
  private long electionsStarted;
  private long writesInFlight;
  private boolean recovering;
  private String damage;
  private String storageShortage;
  private String roleCause;
  private LeaderLease leaderLease = new LeaderLease();
  private long silenceMs;
  private long electionDueMs = -1;
  private long oldestWriteAgeMs;
  private String transferTarget;
  private int readsInFlight;
  private SnapshotStatus snapshots = new SnapshotStatus();
  private List<PeerContact> contacts = new ArrayList<>();
  private List<StageStatus> stages = new ArrayList<>();
  private long timeMs;
  private List<Member> members = new ArrayList<>();
  private List<String> learners = new ArrayList<>();
  private long membersIndex;
  private ConfigurationStatus configuration;
  private Map<String, String> attributes = new TreeMap<>();
  private List<FollowerStatus> followers = new ArrayList<>();
  private List<RaftAlarm> alarms = new ArrayList<>();
  private ProcessStatus process = new ProcessStatus();
  private JsonArray recentEvents = new JsonArray();
  private JsonArray containers;
  private long stuckIndex;
  private long stuckTerm;
  private long stuckBytes;
  private String groupIdentity;
  private String incarnation;
  private int applicationVersion;
  private int effectiveApplicationVersion;
  private int formatVersion;
  private int effectiveFormatVersion;
  private List<ReplicaChecksum> checksums = new ArrayList<>();
  private ReplicaVerdict replicaVerdict;
  private boolean isolated;
  private boolean readOnly;
  private boolean quiescent;
  private WitnessStatus witness;

  /** Creates an empty status. */
  public RaftStatus() {}

  /** Reads the JSON form. */
  public RaftStatus(JsonObject json) {
    RaftStatusConverter.fromJson(json, this);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    RaftStatusConverter.toJson(this, json);
    return json;
  }

  /** Returns the retained log of a witness; null on a data member. */
  public WitnessStatus getWitness() {
    return witness;
  }

  /** Sets {@link #getWitness()}. */
  public RaftStatus setWitness(WitnessStatus witness) {
    this.witness = witness;
    return this;
  }

  /** Returns the cluster id. */
  public String getClusterId() {
    return clusterId;
  }

  /** Sets {@link #getClusterId()}. */
  public RaftStatus setClusterId(String clusterId) {
    this.clusterId = clusterId;
    return this;
  }

  /** Returns the group id. */
  public String getGroupId() {
    return groupId;
  }

  /** Sets {@link #getGroupId()}. */
  public RaftStatus setGroupId(String groupId) {
    this.groupId = groupId;
    return this;
  }

  /** Returns the random identity of the group in hexadecimal; null until this member knows it. */
  public String getGroupIdentity() {
    return groupIdentity;
  }

  /** Sets {@link #getGroupIdentity()}. */
  public RaftStatus setGroupIdentity(String groupIdentity) {
    this.groupIdentity = groupIdentity;
    return this;
  }

  /** Returns the storage directory's random hexadecimal id, which a wipe changes; null if none. */
  public String getIncarnation() {
    return incarnation;
  }

  /** Sets {@link #getIncarnation()}. */
  public RaftStatus setIncarnation(String incarnation) {
    this.incarnation = incarnation;
    return this;
  }

  /** Returns the id of the reporting member. */
  public String getNodeId() {
    return nodeId;
  }

  /** Sets {@link #getNodeId()}. */
  public RaftStatus setNodeId(String nodeId) {
    this.nodeId = nodeId;
    return this;
  }

  /** Returns the node's lifecycle state. */
  public NodeState getState() {
    return state;
  }

  /** Sets {@link #getState()}. */
  public RaftStatus setState(NodeState state) {
    this.state = state;
    return this;
  }

  /** Returns why the node is {@link NodeState#FAILED}, or null. */
  public String getFailure() {
    return failure;
  }

  /** Sets {@link #getFailure()}. */
  public RaftStatus setFailure(String failure) {
    this.failure = failure;
    return this;
  }

  /** Returns the member's role. */
  public RaftRole getRole() {
    return role;
  }

  /** Sets {@link #getRole()}. */
  public RaftStatus setRole(RaftRole role) {
    this.role = role;
    return this;
  }

  /** Returns the member's current term. */
  public long getTerm() {
    return term;
  }

  /** Sets {@link #getTerm()}. */
  public RaftStatus setTerm(long term) {
    this.term = term;
    return this;
  }

  /** Returns the candidate that this member voted for in the current term, or null. */
  public String getVotedFor() {
    return votedFor;
  }

  /** Sets {@link #getVotedFor()}. */
  public RaftStatus setVotedFor(String votedFor) {
    this.votedFor = votedFor;
    return this;
  }

  /** Returns the known leader of the current term, or null. */
  public String getLeaderId() {
    return leaderId;
  }

  /** Sets {@link #getLeaderId()}. */
  public RaftStatus setLeaderId(String leaderId) {
    this.leaderId = leaderId;
    return this;
  }

  /** Returns whether this member is a leader that has applied the first entry of its term. */
  public boolean isLeaderReady() {
    return leaderReady;
  }

  /** Sets {@link #isLeaderReady()}. */
  public RaftStatus setLeaderReady(boolean leaderReady) {
    this.leaderReady = leaderReady;
    return this;
  }

  /** Returns whether this member has lost a leader less than three election timeouts ago. */
  public boolean isLeaderChanging() {
    return leaderChanging;
  }

  /** Sets {@link #isLeaderChanging()}. */
  public RaftStatus setLeaderChanging(boolean leaderChanging) {
    this.leaderChanging = leaderChanging;
    return this;
  }

  /** Returns the milliseconds since the member assumed its role. */
  public long getRoleSinceMs() {
    return roleSinceMs;
  }

  /** Sets {@link #getRoleSinceMs()}. */
  public RaftStatus setRoleSinceMs(long roleSinceMs) {
    this.roleSinceMs = roleSinceMs;
    return this;
  }

  /** Returns the milliseconds since this follower last heard from its leader; -1 if never. */
  public long getLeaderContactAgeMs() {
    return leaderContactAgeMs;
  }

  /** Sets {@link #getLeaderContactAgeMs()}. */
  public RaftStatus setLeaderContactAgeMs(long leaderContactAgeMs) {
    this.leaderContactAgeMs = leaderContactAgeMs;
    return this;
  }

  /** Returns the index of the first entry in the log. */
  public long getFirstIndex() {
    return firstIndex;
  }

  /** Sets {@link #getFirstIndex()}. */
  public RaftStatus setFirstIndex(long firstIndex) {
    this.firstIndex = firstIndex;
    return this;
  }

  /** Returns the index of the last entry in the log, which may not be durable yet. */
  public long getLastIndex() {
    return lastIndex;
  }

  /** Sets {@link #getLastIndex()}. */
  public RaftStatus setLastIndex(long lastIndex) {
    this.lastIndex = lastIndex;
    return this;
  }

  /** Returns the index of the last entry that is durable on this member. */
  public long getDurableIndex() {
    return durableIndex;
  }

  /** Sets {@link #getDurableIndex()}. */
  public RaftStatus setDurableIndex(long durableIndex) {
    this.durableIndex = durableIndex;
    return this;
  }

  /** Returns the index of the last entry known to be committed. */
  public long getCommitIndex() {
    return commitIndex;
  }

  /** Sets {@link #getCommitIndex()}. */
  public RaftStatus setCommitIndex(long commitIndex) {
    this.commitIndex = commitIndex;
    return this;
  }

  /** Returns the index of the last entry that the state machine has applied. */
  public long getAppliedIndex() {
    return appliedIndex;
  }

  /** Sets {@link #getAppliedIndex()}. */
  public RaftStatus setAppliedIndex(long appliedIndex) {
    this.appliedIndex = appliedIndex;
    return this;
  }

  /** Returns the number of pending commands proposed on this member. */
  public int getProposalsInFlight() {
    return proposalsInFlight;
  }

  /** Sets {@link #getProposalsInFlight()}. */
  public RaftStatus setProposalsInFlight(int proposalsInFlight) {
    this.proposalsInFlight = proposalsInFlight;
    return this;
  }

  /** Returns the bytes of pending commands proposed on this member. */
  public long getProposalBytesInFlight() {
    return proposalBytesInFlight;
  }

  /** Sets {@link #getProposalBytesInFlight()}. */
  public RaftStatus setProposalBytesInFlight(long proposalBytesInFlight) {
    this.proposalBytesInFlight = proposalBytesInFlight;
    return this;
  }

  /** Returns the number of commands applied since the node started. */
  public long getCommandsApplied() {
    return commandsApplied;
  }

  /** Sets {@link #getCommandsApplied()}. */
  public RaftStatus setCommandsApplied(long commandsApplied) {
    this.commandsApplied = commandsApplied;
    return this;
  }

  /** Returns the number of elections this node has started since startup, excluding pre-votes. */
  public long getElectionsStarted() {
    return electionsStarted;
  }

  /** Sets {@link #getElectionsStarted()}. */
  public RaftStatus setElectionsStarted(long electionsStarted) {
    this.electionsStarted = electionsStarted;
    return this;
  }

  /** Returns the number of storage writes that are not yet durable. */
  public long getWritesInFlight() {
    return writesInFlight;
  }

  /** Sets {@link #getWritesInFlight()}. */
  public RaftStatus setWritesInFlight(long writesInFlight) {
    this.writesInFlight = writesInFlight;
    return this;
  }

  /** Returns the queue depth, batching and latency of each pipeline stage. */
  public List<StageStatus> getStages() {
    return stages;
  }

  /** Sets {@link #getStages()}. */
  public RaftStatus setStages(List<StageStatus> stages) {
    this.stages = new ArrayList<>(stages);
    return this;
  }

  /** Returns the wall-clock time of this status in milliseconds since the epoch. */
  public long getTimeMs() {
    return timeMs;
  }

  /** Sets {@link #getTimeMs()}. */
  public RaftStatus setTimeMs(long timeMs) {
    this.timeMs = timeMs;
    return this;
  }

  /** Returns the members of the group. */
  public List<Member> getMembers() {
    return members;
  }

  /** Sets {@link #getMembers()}. */
  public RaftStatus setMembers(List<Member> members) {
    this.members = new ArrayList<>(members);
    return this;
  }

  /** Returns the ids of the members that receive the log but do not vote. */
  public List<String> getLearners() {
    return learners;
  }

  /** Sets {@link #getLearners()}. */
  public RaftStatus setLearners(List<String> learners) {
    this.learners = new ArrayList<>(learners);
    return this;
  }

  /** Returns the index of the latest committed configuration entry; 0 if there is none. */
  public long getMembersIndex() {
    return membersIndex;
  }

  /** Sets {@link #getMembersIndex()}. */
  public RaftStatus setMembersIndex(long membersIndex) {
    this.membersIndex = membersIndex;
    return this;
  }

  /** Returns the voter sets in force; null before the start, and from earlier releases. */
  public ConfigurationStatus getConfiguration() {
    return configuration;
  }

  /** Sets {@link #getConfiguration()}. */
  public RaftStatus setConfiguration(ConfigurationStatus configuration) {
    this.configuration = configuration;
    return this;
  }

  /** Returns the attributes that the application has {@linkplain RaftNode#advertise advertised}. */
  public Map<String, String> getAttributes() {
    return attributes;
  }

  /** Sets {@link #getAttributes()}. */
  public RaftStatus setAttributes(Map<String, String> attributes) {
    this.attributes = new TreeMap<>(attributes);
    return this;
  }

  /** Returns the replication status of each follower, if this member is the leader. */
  public List<FollowerStatus> getFollowers() {
    return followers;
  }

  /** Sets {@link #getFollowers()}. */
  public RaftStatus setFollowers(List<FollowerStatus> followers) {
    this.followers = new ArrayList<>(followers);
    return this;
  }

  /** Returns whether this member is still replaying its log and therefore rejects reads. */
  public boolean isRecovering() {
    return recovering;
  }

  /** Sets {@link #isRecovering()}. */
  public RaftStatus setRecovering(boolean recovering) {
    this.recovering = recovering;
    return this;
  }

  /** Returns what data this member has lost, or null. It does not count until that is restored. */
  public String getDamage() {
    return damage;
  }

  /** Sets {@link #getDamage()}. */
  public RaftStatus setDamage(String damage) {
    this.damage = damage;
    return this;
  }

  /** Returns a description of the disk space shortage that blocks appends, or null. */
  public String getStorageShortage() {
    return storageShortage;
  }

  /** Sets {@link #getStorageShortage()}. */
  public RaftStatus setStorageShortage(String storageShortage) {
    this.storageShortage = storageShortage;
    return this;
  }

  /** Returns the cause of the last role change; null before the first. */
  public String getRoleCause() {
    return roleCause;
  }

  /** Sets {@link #getRoleCause()}. */
  public RaftStatus setRoleCause(String roleCause) {
    this.roleCause = roleCause;
    return this;
  }

  /** Returns the leader lease state. */
  public LeaderLease getLeaderLease() {
    return leaderLease;
  }

  /** Sets {@link #getLeaderLease()}. */
  public RaftStatus setLeaderLease(LeaderLease leaderLease) {
    this.leaderLease = leaderLease;
    return this;
  }

  /** Returns how many more milliseconds this member refuses votes after hearing from a leader. */
  public long getSilenceMs() {
    return silenceMs;
  }

  /** Sets {@link #getSilenceMs()}. */
  public RaftStatus setSilenceMs(long silenceMs) {
    this.silenceMs = silenceMs;
    return this;
  }

  /** Returns the milliseconds until this member's election timeout; -1 on a leader. */
  public long getElectionDueMs() {
    return electionDueMs;
  }

  /** Sets {@link #getElectionDueMs()}. */
  public RaftStatus setElectionDueMs(long electionDueMs) {
    this.electionDueMs = electionDueMs;
    return this;
  }

  /** Returns the age of the oldest pending storage write in milliseconds; 0 if there is none. */
  public long getOldestWriteAgeMs() {
    return oldestWriteAgeMs;
  }

  /** Sets {@link #getOldestWriteAgeMs()}. */
  public RaftStatus setOldestWriteAgeMs(long oldestWriteAgeMs) {
    this.oldestWriteAgeMs = oldestWriteAgeMs;
    return this;
  }

  /** Returns the target of the leadership transfer in progress, or null. */
  public String getTransferTarget() {
    return transferTarget;
  }

  /** Sets {@link #getTransferTarget()}. */
  public RaftStatus setTransferTarget(String transferTarget) {
    this.transferTarget = transferTarget;
    return this;
  }

  /** Returns the number of pending reads on this member. */
  public int getReadsInFlight() {
    return readsInFlight;
  }

  /** Sets {@link #getReadsInFlight()}. */
  public RaftStatus setReadsInFlight(int readsInFlight) {
    this.readsInFlight = readsInFlight;
    return this;
  }

  /** Returns this member's last contact with each peer. */
  public List<PeerContact> getContacts() {
    return contacts;
  }

  /** Sets {@link #getContacts()}. */
  public RaftStatus setContacts(List<PeerContact> contacts) {
    this.contacts = new ArrayList<>(contacts);
    return this;
  }

  /** Returns this member's snapshots and snapshot activity. */
  public SnapshotStatus getSnapshots() {
    return snapshots;
  }

  /** Sets {@link #getSnapshots()}. */
  public RaftStatus setSnapshots(SnapshotStatus snapshots) {
    this.snapshots = snapshots;
    return this;
  }

  /** Returns the active alarms, oldest first; none after a {@linkplain #getFailure() failure}. */
  public List<RaftAlarm> getAlarms() {
    return alarms;
  }

  /** Sets {@link #getAlarms()}. */
  public RaftStatus setAlarms(List<RaftAlarm> alarms) {
    this.alarms = new ArrayList<>(alarms);
    return this;
  }

  /** Returns the index of the entry on which the state machine failed and stopped; 0 if none. */
  public long getStuckIndex() {
    return stuckIndex;
  }

  /** Sets {@link #getStuckIndex()}. */
  public RaftStatus setStuckIndex(long stuckIndex) {
    this.stuckIndex = stuckIndex;
    return this;
  }

  /** Returns the term of the entry at {@link #getStuckIndex()}. */
  public long getStuckTerm() {
    return stuckTerm;
  }

  /** Sets {@link #getStuckTerm()}. */
  public RaftStatus setStuckTerm(long stuckTerm) {
    this.stuckTerm = stuckTerm;
    return this;
  }

  /** Returns the size in bytes of the command at {@link #getStuckIndex()}. */
  public long getStuckBytes() {
    return stuckBytes;
  }

  /** Sets {@link #getStuckBytes()}. */
  public RaftStatus setStuckBytes(long stuckBytes) {
    this.stuckBytes = stuckBytes;
    return this;
  }

  /** Returns the resource usage and pauses of the member's process. */
  public ProcessStatus getProcess() {
    return process;
  }

  /** Sets {@link #getProcess()}. */
  public RaftStatus setProcess(ProcessStatus process) {
    this.process = process;
    return this;
  }

  /**
   * Returns this member's recent {@link RaftEvent}s about the group as JSON, oldest first. They
   * span restarts, and give peers its history. A newer member may report unknown types.
   */
  public JsonArray getRecentEvents() {
    return recentEvents;
  }

  /** Sets {@link #getRecentEvents()}. */
  public RaftStatus setRecentEvents(JsonArray recentEvents) {
    this.recentEvents = recentEvents;
    return this;
  }

  /** Returns the name, rows, bytes and, for tasks, tags of each container of a model, or null. */
  public JsonArray getContainers() {
    return containers;
  }

  /** Sets {@link #getContainers()}. */
  public RaftStatus setContainers(JsonArray containers) {
    this.containers = containers;
    return this;
  }

  /** Returns the newest {@link StateMachine#applicationVersion()} that this member supports. */
  public int getApplicationVersion() {
    return applicationVersion;
  }

  /** Sets {@link #getApplicationVersion()}. */
  public RaftStatus setApplicationVersion(int applicationVersion) {
    this.applicationVersion = applicationVersion;
    return this;
  }

  /** Returns the group's application version, as far as this member has applied the log. */
  public int getEffectiveApplicationVersion() {
    return effectiveApplicationVersion;
  }

  /** Sets {@link #getEffectiveApplicationVersion()}. */
  public RaftStatus setEffectiveApplicationVersion(int effectiveApplicationVersion) {
    this.effectiveApplicationVersion = effectiveApplicationVersion;
    return this;
  }

  /** Returns this member's newest {@linkplain StateMachine#formatVersion() format version}. */
  public int getFormatVersion() {
    return formatVersion;
  }

  /** Sets {@link #getFormatVersion()}. */
  public RaftStatus setFormatVersion(int formatVersion) {
    this.formatVersion = formatVersion;
    return this;
  }

  /** Returns the group's format version, as far as this member has applied the log. */
  public int getEffectiveFormatVersion() {
    return effectiveFormatVersion;
  }

  /** Sets {@link #getEffectiveFormatVersion()}. */
  public RaftStatus setEffectiveFormatVersion(int effectiveFormatVersion) {
    this.effectiveFormatVersion = effectiveFormatVersion;
    return this;
  }

  /** Returns whether an upgrade awaits {@link RaftNode#finalizeUpgrade()}. That is healthy. */
  public boolean isFinalizationPending() {
    return !recovering && formatVersion > effectiveFormatVersion;
  }

  /** Returns this member's checksums of the latest replica checks, oldest first. */
  public List<ReplicaChecksum> getChecksums() {
    return checksums;
  }

  /** Sets {@link #getChecksums()}. */
  public RaftStatus setChecksums(List<ReplicaChecksum> checksums) {
    this.checksums = checksums;
    return this;
  }

  /**
   * Returns how this member's state compares with the others'. A difference stays until the member
   * is repaired or equal state checksums disprove it. Null from releases without replica checks.
   */
  public ReplicaVerdict getReplicaVerdict() {
    return replicaVerdict;
  }

  /** Sets {@link #getReplicaVerdict()}. */
  public RaftStatus setReplicaVerdict(ReplicaVerdict replicaVerdict) {
    this.replicaVerdict = replicaVerdict;
    return this;
  }

  /** Returns whether a divergence or a repair keeps this member from serving reads and leading. */
  public boolean isIsolated() {
    return isolated;
  }

  /** Sets {@link #isIsolated()}. */
  public RaftStatus setIsolated(boolean isolated) {
    this.isolated = isolated;
    return this;
  }

  /** Returns whether this member has applied {@linkplain RaftNode#setReadOnly read-only mode}. */
  public boolean isReadOnly() {
    return readOnly;
  }

  /**
   * Returns whether this replica of a {@link RaftHost} has stopped its timers because its group is
   * idle. That is healthy; contact ages then come from the pings between the hosts.
   */
  public boolean isQuiescent() {
    return quiescent;
  }

  /** Sets {@link #isQuiescent()}. */
  public RaftStatus setQuiescent(boolean quiescent) {
    this.quiescent = quiescent;
    return this;
  }

  /** Sets {@link #isReadOnly()}. */
  public RaftStatus setReadOnly(boolean readOnly) {
    this.readOnly = readOnly;
    return this;
  }

  // The JSON form has the following properties among the attributes, where 0.0.10 reads them.

  /** Returns whether this member has begun to shut down. */
  @GenIgnore
  public boolean isStopping() {
    return attributes.containsKey(OwnAttributes.STOPPING);
  }

  /** Returns why this empty node waits for the creation of its group, or null. */
  @GenIgnore
  public String getBootstrapAdvice() {
    return attributes.get(OwnAttributes.AWAITS_BOOTSTRAP);
  }

  /** Sets {@link #getBootstrapAdvice()}. */
  @GenIgnore
  public RaftStatus setBootstrapAdvice(String bootstrapAdvice) {
    return setAttribute(OwnAttributes.AWAITS_BOOTSTRAP, bootstrapAdvice);
  }

  /** Returns advice that consoles show like a warning, and no health check reads; or null. */
  @GenIgnore
  public String getNotice() {
    return attributes.get(OwnAttributes.NOTICE);
  }

  /** Sets {@link #getNotice()}. */
  @GenIgnore
  public RaftStatus setNotice(String notice) {
    return setAttribute(OwnAttributes.NOTICE, notice);
  }

  /** Returns the work behind which writes wait on a leader with that alarm, or null. */
  @GenIgnore
  public String getBacklog() {
    return attributes.get(OwnAttributes.BACKLOG);
  }

  /** Sets {@link #getBacklog()}. */
  @GenIgnore
  public RaftStatus setBacklog(String backlog) {
    return setAttribute(OwnAttributes.BACKLOG, backlog);
  }

  /** Returns whether a leader with a backlog has applied no write for seconds. */
  @GenIgnore
  public boolean isStalled() {
    return attributes.containsKey(OwnAttributes.STALLED);
  }

  /** Sets {@link #isStalled()}. */
  @GenIgnore
  public RaftStatus setStalled(boolean stalled) {
    return setAttribute(OwnAttributes.STALLED, stalled ? "true" : null);
  }

  /** Returns the log time of a ready leader in milliseconds since the epoch; otherwise -1. */
  @GenIgnore
  public long getLogTimeMs() {
    return Long.parseLong(attributes.getOrDefault(OwnAttributes.LOG_TIME_MS, "-1"));
  }

  /** Sets {@link #getLogTimeMs()}. */
  @GenIgnore
  public RaftStatus setLogTimeMs(long logTimeMs) {
    return setAttribute(
        OwnAttributes.LOG_TIME_MS, logTimeMs == -1 ? null : Long.toString(logTimeMs));
  }

  private RaftStatus setAttribute(String name, String value) {
    attributes.compute(name, (key, previous) -> value);
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
