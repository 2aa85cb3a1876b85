package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;

/** A member's view of its connectivity to one peer. The peer's view may differ. */
@DataObject
@JsonGen(publicConverter = false)
public class PeerContact {
  private String nodeId;
  private long heardAgeMs = -1;
  private String trouble;
  private String ignoredCaller;
  private boolean stopped;

  /** Creates an empty instance. */
  public PeerContact() {}

  /** Reads the JSON form. */
  public PeerContact(JsonObject json) {
    PeerContactConverter.fromJson(json, this);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    PeerContactConverter.toJson(this, json);
    return json;
  }

  /** Returns the peer's id. */
  public String getNodeId() {
    return nodeId;
  }

  /** Sets {@link #getNodeId()}. */
  public PeerContact setNodeId(String nodeId) {
    this.nodeId = nodeId;
    return this;
  }

  /** Returns the milliseconds since the last message from the peer; -1 if none has arrived. */
  public long getHeardAgeMs() {
    return heardAgeMs;
  }

  /** Sets {@link #getHeardAgeMs()}. */
  public PeerContact setHeardAgeMs(long heardAgeMs) {
    this.heardAgeMs = heardAgeMs;
    return this;
  }

  /**
   * Returns why the peer is unreachable, such as {@code connection refused} or a certificate error;
   * null if it is reachable or no attempt has been made.
   */
  public String getTrouble() {
    return trouble;
  }

  /** Sets {@link #getTrouble()}. */
  public PeerContact setTrouble(String trouble) {
    this.trouble = trouble;
    return this;
  }

  /**
   * Describes a process that calls under the peer's id, but is ignored because it does not answer
   * at the peer's address; null if there is none.
   */
  public String getIgnoredCaller() {
    return ignoredCaller;
  }

  /** Sets {@link #getIgnoredCaller()}. */
  public PeerContact setIgnoredCaller(String ignoredCaller) {
    this.ignoredCaller = ignoredCaller;
    return this;
  }

  /** Returns whether the peer has announced a graceful shutdown, and is not known to run again. */
  public boolean isStopped() {
    return stopped;
  }

  /** Sets {@link #isStopped()}. */
  public PeerContact setStopped(boolean stopped) {
    this.stopped = stopped;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
