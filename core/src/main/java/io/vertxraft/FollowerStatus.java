package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;

/** The leader's view of replication to one follower. */
@DataObject
@JsonGen(publicConverter = false)
public class FollowerStatus {
  private String nodeId;
  private int applicationVersion = -1;
  private String replication;
  private long matchIndex;
  private long nextIndex;
  private int messagesInFlight;
  private long bytesInFlight;
  private long lastContactAgeMs = -1;
  private double roundTripMs = -1;
  private boolean damaged;
  private boolean counted;
  private String incarnation;
  private boolean clockSuspect;
  private boolean recovering;
  private String transferObstacle;
  private long snapshotIndex;
  private long snapshotBytesDone;
  private long snapshotBytesTotal;

  /** Creates an empty status. */
  public FollowerStatus() {}

  /** Reads the JSON form. */
  public FollowerStatus(JsonObject json) {
    FollowerStatusConverter.fromJson(json, this);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    FollowerStatusConverter.toJson(this, json);
    return json;
  }

  /** Returns the follower's id. */
  public String getNodeId() {
    return nodeId;
  }

  /** Sets {@link #getNodeId()}. */
  public FollowerStatus setNodeId(String nodeId) {
    this.nodeId = nodeId;
    return this;
  }

  /**
   * Returns the replication state: {@code PROBE} while the leader searches for the last matching
   * entry, {@code REPLICATE} afterwards, and {@code SNAPSHOT} while the follower downloads a
   * snapshot because the entries it needs are compacted.
   */
  public String getReplication() {
    return replication;
  }

  /** Sets {@link #getReplication()}. */
  public FollowerStatus setReplication(String replication) {
    this.replication = replication;
    return this;
  }

  /** Returns the last index that the follower is known to have stored durably. */
  public long getMatchIndex() {
    return matchIndex;
  }

  /** Sets {@link #getMatchIndex()}. */
  public FollowerStatus setMatchIndex(long matchIndex) {
    this.matchIndex = matchIndex;
    return this;
  }

  /** Returns the next index to send. */
  public long getNextIndex() {
    return nextIndex;
  }

  /** Sets {@link #getNextIndex()}. */
  public FollowerStatus setNextIndex(long nextIndex) {
    this.nextIndex = nextIndex;
    return this;
  }

  /** Returns the number of unacknowledged AppendEntries messages. */
  public int getMessagesInFlight() {
    return messagesInFlight;
  }

  /** Sets {@link #getMessagesInFlight()}. */
  public FollowerStatus setMessagesInFlight(int messagesInFlight) {
    this.messagesInFlight = messagesInFlight;
    return this;
  }

  /** Returns the bytes of unacknowledged entries. */
  public long getBytesInFlight() {
    return bytesInFlight;
  }

  /** Sets {@link #getBytesInFlight()}. */
  public FollowerStatus setBytesInFlight(long bytesInFlight) {
    this.bytesInFlight = bytesInFlight;
    return this;
  }

  /** Returns the milliseconds since the follower last responded to this leader; -1 if never. */
  public long getLastContactAgeMs() {
    return lastContactAgeMs;
  }

  /** Sets {@link #getLastContactAgeMs()}. */
  public FollowerStatus setLastContactAgeMs(long lastContactAgeMs) {
    this.lastContactAgeMs = lastContactAgeMs;
    return this;
  }

  /** Returns the latest heartbeat round-trip time in milliseconds; -1 before the first response. */
  public double getRoundTripMs() {
    return roundTripMs;
  }

  /** Sets {@link #getRoundTripMs()}. */
  public FollowerStatus setRoundTripMs(double roundTripMs) {
    this.roundTripMs = roundTripMs;
    return this;
  }

  /**
   * Returns whether the follower has lost entries that it may have acknowledged, which excludes it
   * from quorums.
   */
  public boolean isDamaged() {
    return damaged;
  }

  /**
   * Returns whether the follower counts toward quorums. It does not while it has lost entries, or
   * while it catches up with a new storage directory.
   */
  public boolean isCounted() {
    return counted;
  }

  /** Sets {@link #isCounted()}. */
  public FollowerStatus setCounted(boolean counted) {
    this.counted = counted;
    return this;
  }

  /** Returns the {@linkplain RaftStatus#getIncarnation() incarnation} replicated to, or null. */
  public String getIncarnation() {
    return incarnation;
  }

  /** Sets {@link #getIncarnation()}. */
  public FollowerStatus setIncarnation(String incarnation) {
    this.incarnation = incarnation;
    return this;
  }

  /** Sets {@link #isDamaged()}. */
  public FollowerStatus setDamaged(boolean damaged) {
    this.damaged = damaged;
    return this;
  }

  /**
   * Returns whether the follower's clock exceeds the drift bound, which excludes it from leases.
   */
  public boolean isClockSuspect() {
    return clockSuspect;
  }

  /** Sets {@link #isClockSuspect()}. */
  public FollowerStatus setClockSuspect(boolean clockSuspect) {
    this.clockSuspect = clockSuspect;
    return this;
  }

  /**
   * Returns whether the follower reports that it is loading a snapshot or replaying its log. It
   * stores entries meanwhile, but is not in sync.
   */
  public boolean isRecovering() {
    return recovering;
  }

  /** Sets {@link #isRecovering()}. */
  public FollowerStatus setRecovering(boolean recovering) {
    this.recovering = recovering;
    return this;
  }

  /** Returns why the leader would refuse to transfer its leadership to the follower, or null. */
  public String getTransferObstacle() {
    return transferObstacle;
  }

  /** Sets {@link #getTransferObstacle()}. */
  public FollowerStatus setTransferObstacle(String transferObstacle) {
    this.transferObstacle = transferObstacle;
    return this;
  }

  /** Returns the last index of the snapshot that the follower is downloading; 0 if none. */
  public long getSnapshotIndex() {
    return snapshotIndex;
  }

  /** Sets {@link #getSnapshotIndex()}. */
  public FollowerStatus setSnapshotIndex(long snapshotIndex) {
    this.snapshotIndex = snapshotIndex;
    return this;
  }

  /** Returns the bytes of that snapshot that the follower has received. */
  public long getSnapshotBytesDone() {
    return snapshotBytesDone;
  }

  /** Sets {@link #getSnapshotBytesDone()}. */
  public FollowerStatus setSnapshotBytesDone(long snapshotBytesDone) {
    this.snapshotBytesDone = snapshotBytesDone;
    return this;
  }

  /** Returns the size of that snapshot in bytes; 0 if not yet known. */
  public long getSnapshotBytesTotal() {
    return snapshotBytesTotal;
  }

  /** Sets {@link #getSnapshotBytesTotal()}. */
  public FollowerStatus setSnapshotBytesTotal(long snapshotBytesTotal) {
    this.snapshotBytesTotal = snapshotBytesTotal;
    return this;
  }

  /**
   * Returns the newest application version that the follower supports; -1 before it has reported
   * one.
   */
  public int getApplicationVersion() {
    return applicationVersion;
  }

  /** Sets {@link #getApplicationVersion()}. */
  public FollowerStatus setApplicationVersion(int applicationVersion) {
    this.applicationVersion = applicationVersion;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
