package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.spi.GroupIdentity;
import java.util.ArrayList;
import java.util.List;

/**
 * A request for {@link RaftNode#changeMembership} to add, remove, promote or demote any number of
 * members. Joint consensus moves the group directly from the old voters to the new ones, without
 * intermediate voter sets. A request can instead {@linkplain #move move} one member.
 *
 * <p>Requests are idempotent: sending the same object again returns the outcome of the first
 * attempt, unless another change has begun since. It is then a new request, which {@link
 * #setExpectedVersion} prevents. To retry an aborted change, create a new object.
 *
 * <p>A change waits for these conditions, each with a limit:
 *
 * <ul>
 *   <li>A new or promoted member to answer: {@code silenceLimitMs} (60 s). It is then aborted.
 *   <li>That member to catch up: {@code silenceLimitMs} without progress, but at least 10 election
 *       timeouts. It is then aborted.
 *   <li>A working quorum of the old and the new voters: the same; 10 election timeouts if no member
 *       is added or promoted. It is then aborted.
 *   <li>A removed member to learn of its removal: 2 election timeouts of silence, or 5 in total. It
 *       is then done.
 * </ul>
 *
 * <p>A slow transfer may take any time, as long as the member's lag reaches new minimums or it
 * receives more of one of its first five snapshots. While a snapshot is saved or loaded for it, the
 * limit is ten times as long. With {@code silenceLimitMs} 0, a change that adds or promotes members
 * waits until it is cancelled. A new leader resets all limits.
 */
@DataObject
@JsonGen(publicConverter = false)
public class MembershipChange {
  /** Default {@link #getSilenceLimitMs()}: {@value}. */
  public static final long DEFAULT_SILENCE_LIMIT_MS = 60_000;

  private static final OptionReader READER = OptionReader.of(MembershipChange.class);

  private List<Member> voters = new ArrayList<>();
  private List<Member> learners = new ArrayList<>();
  private List<String> removed = new ArrayList<>();
  private List<Member> moved = new ArrayList<>();
  private boolean complete;
  private long expectedVersion = -1;
  private long silenceLimitMs = DEFAULT_SILENCE_LIMIT_MS;
  private boolean dryRun;
  private long requestId;

  /** Creates an empty change. */
  public MembershipChange() {}

  /** Copies a change; the copy is the same request. */
  public MembershipChange(MembershipChange other) {
    MembershipChangeConverter.fromJson(other.toJson(), this);
  }

  /** Reads a change from JSON; absent properties keep their defaults. */
  public MembershipChange(JsonObject json) {
    MembershipChangeConverter.fromJson(READER.read(json), this);
  }

  /** Returns the JSON form that {@link #MembershipChange(JsonObject)} reads. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    MembershipChangeConverter.toJson(this, json);
    return json;
  }

  /** Adds a voter, or promotes a learner. */
  public MembershipChange add(Member member) {
    voters.add(member);
    return this;
  }

  /** Adds a learner, which receives the log but does not vote, or demotes a voter. */
  public MembershipChange addLearner(Member member) {
    learners.add(member);
    return this;
  }

  /**
   * Removes a member. If the id is not a member, a request that changes nothing else succeeds with
   * {@link MembershipReport#isChanged()} false, and any other request is refused.
   */
  public MembershipChange remove(String nodeId) {
    removed.add(GroupIdentity.requireId("nodeId", nodeId));
    return this;
  }

  /** Replaces a member, which may be permanently lost, with a new voter. */
  public MembershipChange replace(String nodeId, Member by) {
    return remove(nodeId).add(by);
  }

  /**
   * Gives a member another address, and keeps its role, priority and data. The change is done once
   * the address is committed, whether or not the member runs there yet. Correct {@code members} in
   * the options of all nodes afterwards.
   *
   * <p>A move is refused together with any other change, for the leader, for an address of another
   * member, and for a member that still answers if the quorum depends on it. The nodes of a hosted
   * group are moved with {@link RaftHost#moveNode}.
   *
   * @param address {@code host:port}, with an IPv6 address in brackets
   * @throws IllegalArgumentException if the id or the address is invalid
   */
  public MembershipChange move(String nodeId, String address) {
    moved.add(Member.parse(GroupIdentity.requireId("nodeId", nodeId) + "=" + address));
    return this;
  }

  /**
   * Sets the complete voter list. All other members except the {@link #getLearners() learners} of
   * this change are removed.
   */
  public MembershipChange setMembers(List<Member> members) {
    return setVoters(members).setComplete(true);
  }

  /** Returns the members that are to be voters. */
  public List<Member> getVoters() {
    return voters;
  }

  /** Sets {@link #getVoters()}. */
  public MembershipChange setVoters(List<Member> voters) {
    this.voters = new ArrayList<>(voters);
    return this;
  }

  /** Returns the members that are to be learners (non-voting read replicas). */
  public List<Member> getLearners() {
    return learners;
  }

  /** Sets {@link #getLearners()}. */
  public MembershipChange setLearners(List<Member> learners) {
    this.learners = new ArrayList<>(learners);
    return this;
  }

  /** Returns the ids of the members to remove. */
  public List<String> getRemoved() {
    return removed;
  }

  /** Sets {@link #getRemoved()}. */
  public MembershipChange setRemoved(List<String> removed) {
    this.removed = new ArrayList<>(removed);
    return this;
  }

  /** Returns the members to {@linkplain #move move}; only their ids and addresses are used. */
  public List<Member> getMoved() {
    return moved;
  }

  /** Sets {@link #getMoved()}. */
  public MembershipChange setMoved(List<Member> moved) {
    this.moved = new ArrayList<>(moved);
    return this;
  }

  /** Returns whether members that the change does not list are also removed. */
  public boolean isComplete() {
    return complete;
  }

  /** Sets {@link #isComplete()}. */
  public MembershipChange setComplete(boolean complete) {
    this.complete = complete;
    return this;
  }

  /**
   * Returns the membership {@linkplain Membership#getVersion() version} that the change is based
   * on; -1 (the default) allows any. The change is refused if the version has changed since.
   */
  public long getExpectedVersion() {
    return expectedVersion;
  }

  /** Sets {@link #getExpectedVersion()}. */
  public MembershipChange setExpectedVersion(long expectedVersion) {
    OptionTable.requireRange("expectedVersion", expectedVersion, -1, Long.MAX_VALUE, "");
    this.expectedVersion = expectedVersion;
    return this;
  }

  /**
   * Returns for how many milliseconds a member that is added or promoted may be silent, or make no
   * progress, before the change is aborted; 0 for no limit. A slow member that keeps gaining on the
   * leader may take any time. A member that answers gets at least ten election timeouts.
   */
  public long getSilenceLimitMs() {
    return silenceLimitMs;
  }

  /** Sets {@link #getSilenceLimitMs()}. */
  public MembershipChange setSilenceLimitMs(long silenceLimitMs) {
    OptionTable.requireRange("silenceLimitMs", silenceLimitMs, 0, Integer.MAX_VALUE, "");
    this.silenceLimitMs = silenceLimitMs;
    return this;
  }

  /** Returns whether the change is only checked and reported, not carried out. */
  public boolean isDryRun() {
    return dryRun;
  }

  /** Sets {@link #isDryRun()}. */
  public MembershipChange setDryRun(boolean dryRun) {
    this.dryRun = dryRun;
    return this;
  }

  /** Returns the request's idempotency key; 0 until it is first sent. */
  public long getRequestId() {
    return requestId;
  }

  /** Sets {@link #getRequestId()}. */
  public MembershipChange setRequestId(long requestId) {
    this.requestId = requestId;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
