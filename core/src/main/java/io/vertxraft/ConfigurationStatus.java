package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** The configuration in force on a member: the newest in its log, committed or not. */
@DataObject
@JsonGen(publicConverter = false)
public class ConfigurationStatus {
  private List<String> voters = new ArrayList<>();
  private List<String> outgoingVoters = new ArrayList<>();
  private List<String> nextVoters = new ArrayList<>();
  private List<String> nextLearners = new ArrayList<>();
  private List<String> joining = new ArrayList<>();
  private boolean changing;
  private boolean cancellable;

  /** Creates an empty configuration. */
  public ConfigurationStatus() {}

  /** Reads the JSON form. */
  public ConfigurationStatus(JsonObject json) {
    ConfigurationStatusConverter.fromJson(json, this);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    ConfigurationStatusConverter.toJson(this, json);
    return json;
  }

  /** Returns the ids of the voters; during joint consensus, the incoming ones. */
  public List<String> getVoters() {
    return voters;
  }

  /** Sets {@link #getVoters()}. */
  public ConfigurationStatus setVoters(List<String> voters) {
    this.voters = new ArrayList<>(voters);
    return this;
  }

  /** Returns the ids of the outgoing voters during joint consensus; otherwise empty. */
  public List<String> getOutgoingVoters() {
    return outgoingVoters;
  }

  /** Sets {@link #getOutgoingVoters()}. */
  public ConfigurationStatus setOutgoingVoters(List<String> outgoingVoters) {
    this.outgoingVoters = new ArrayList<>(outgoingVoters);
    return this;
  }

  /** Returns the ids of the voters once pending changes and recoveries have finished. */
  public List<String> getNextVoters() {
    return nextVoters;
  }

  /** Sets {@link #getNextVoters()}. */
  public ConfigurationStatus setNextVoters(List<String> nextVoters) {
    this.nextVoters = new ArrayList<>(nextVoters);
    return this;
  }

  /** Returns the ids of the learners once the pending change has finished. */
  public List<String> getNextLearners() {
    return nextLearners;
  }

  /** Sets {@link #getNextLearners()}. */
  public ConfigurationStatus setNextLearners(List<String> nextLearners) {
    this.nextLearners = new ArrayList<>(nextLearners);
    return this;
  }

  /** Returns the ids of the members that the pending change adds and that must catch up. */
  public List<String> getJoining() {
    return joining;
  }

  /** Sets {@link #getJoining()}. */
  public ConfigurationStatus setJoining(List<String> joining) {
    this.joining = new ArrayList<>(joining);
    return this;
  }

  /** Returns whether a membership change is in progress. */
  public boolean isChanging() {
    return changing;
  }

  /** Sets {@link #isChanging()}. */
  public ConfigurationStatus setChanging(boolean changing) {
    this.changing = changing;
    return this;
  }

  /** Returns whether that change has not taken effect yet, and so can be cancelled. */
  public boolean isCancellable() {
    return cancellable;
  }

  /** Sets {@link #isCancellable()}. */
  public ConfigurationStatus setCancellable(boolean cancellable) {
    this.cancellable = cancellable;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
