package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;

/** One member's checksums at the log index of a replica check. */
@DataObject
@JsonGen(publicConverter = false)
public class ReplicaChecksum {
  private String nodeId;
  private long index;
  private int applicationVersion;
  private long repliesAfterIndex;
  private String replies;
  private String outcomes;
  private String state;

  /** Creates an empty instance. */
  public ReplicaChecksum() {}

  /** Reads the JSON form. */
  public ReplicaChecksum(JsonObject json) {
    ReplicaChecksumConverter.fromJson(json, this);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    ReplicaChecksumConverter.toJson(this, json);
    return json;
  }

  /** Returns the member. */
  public String getNodeId() {
    return nodeId;
  }

  /** Sets {@link #getNodeId()}. */
  public ReplicaChecksum setNodeId(String nodeId) {
    this.nodeId = nodeId;
    return this;
  }

  /** Returns the log index of the check. */
  public long getIndex() {
    return index;
  }

  /** Sets {@link #getIndex()}. */
  public ReplicaChecksum setIndex(long index) {
    this.index = index;
    return this;
  }

  /**
   * Returns the newest application version that the member supports. Only checksums of equal
   * versions are compared.
   */
  public int getApplicationVersion() {
    return applicationVersion;
  }

  /** Sets {@link #getApplicationVersion()}. */
  public ReplicaChecksum setApplicationVersion(int applicationVersion) {
    this.applicationVersion = applicationVersion;
    return this;
  }

  /**
   * Returns the index after which {@link #getReplies()} covers every reply: that of the previous
   * check, or of a state that was loaded since. Only equal ranges are compared.
   */
  public long getRepliesAfterIndex() {
    return repliesAfterIndex;
  }

  /** Sets {@link #getRepliesAfterIndex()}. */
  public ReplicaChecksum setRepliesAfterIndex(long repliesAfterIndex) {
    this.repliesAfterIndex = repliesAfterIndex;
    return this;
  }

  /** Returns the checksum of the replies in hexadecimal; null if the member has not reported. */
  public String getReplies() {
    return replies;
  }

  /** Sets {@link #getReplies()}. */
  public ReplicaChecksum setReplies(String replies) {
    this.replies = replies;
    return this;
  }

  /**
   * Returns {@link #getReplies()} with only the kind of each {@linkplain CommandRefusedException
   * refusal}, which is what members compare; null from earlier releases.
   */
  public String getOutcomes() {
    return outcomes;
  }

  /** Sets {@link #getOutcomes()}. */
  public ReplicaChecksum setOutcomes(String outcomes) {
    this.outcomes = outcomes;
    return this;
  }

  /**
   * Returns the {@linkplain StateMachine#stateChecksum() state checksum} in hexadecimal; null if
   * there is none.
   */
  public String getState() {
    return state;
  }

  /** Sets {@link #getState()}. */
  public ReplicaChecksum setState(String state) {
    this.state = state;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
