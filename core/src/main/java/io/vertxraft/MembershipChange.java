package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import io.vertxraft.options.OptionReader;
import io.vertxraft.spi.GroupIdentity;
import java.util.ArrayList;
import java.util.List;

/**
 * Which members shall come, go, or take part in another way; for {@link RaftNode#changeMembership}.
 * Any number of them in one change: the group goes from the old members to the new ones at once,
 * and not by way of lists that nobody has asked for.
 *
 * <p>An object that is sent again is the same request, and changes nothing twice: it gets the
 * outcome of the first attempt. To try again after a change was aborted, create a new object.
 */
@DataObject
@JsonGen(publicConverter = false)
public class MembershipChange {
  /** Default {@link #getSilenceLimitMs()}: {@value}. */
  public static final long DEFAULT_SILENCE_LIMIT_MS = 60_000;

  private static final OptionReader READER =
      OptionReader.of(MembershipChange.class, json -> new MembershipChange(json).toJson());

  private List<Member> voters = new ArrayList<>();
  private List<Member> learners = new ArrayList<>();
  private List<String> removed = new ArrayList<>();
  private boolean complete;
  private long expectedVersion = -1;
  private long silenceLimitMs = DEFAULT_SILENCE_LIMIT_MS;
  private boolean dryRun;
  private long requestId;

  /** A change of nothing yet. */
  public MembershipChange() {}

  /** Copies a change; the copy is the same request. */
  public MembershipChange(MembershipChange other) {
    MembershipChangeConverter.fromJson(other.toJson(), this);
  }

  /** Reads a change from JSON; absent properties keep their defaults. */
  public MembershipChange(JsonObject json) {
    MembershipChangeConverter.fromJson(READER.read(json), this);
  }

  /** The JSON form that {@link #MembershipChange(JsonObject)} reads. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    MembershipChangeConverter.toJson(this, json);
    return json;
  }

  /** A member comes that votes, or a learner votes from now on. */
  public MembershipChange add(Member member) {
    voters.add(member);
    return this;
  }

  /** A member comes that gets the log and does not vote, or a voter votes no more. */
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

  /** A voter takes the place of a member, perhaps of one that is lost. */
  public MembershipChange replace(String nodeId, Member by) {
    return remove(nodeId).add(by);
  }

  /** These members are all that there shall be, besides the {@link #getLearners() learners}. */
  public MembershipChange setMembers(List<Member> members) {
    return setVoters(members).setComplete(true);
  }

  /** Who shall vote. */
  public List<Member> getVoters() {
    return voters;
  }

  /** Sets {@link #getVoters()}. */
  public MembershipChange setVoters(List<Member> voters) {
    this.voters = new ArrayList<>(voters);
    return this;
  }

  /** Who shall get the log and not vote: read replicas. */
  public List<Member> getLearners() {
    return learners;
  }

  /** Sets {@link #getLearners()}. */
  public MembershipChange setLearners(List<Member> learners) {
    this.learners = new ArrayList<>(learners);
    return this;
  }

  /** Who shall go. */
  public List<String> getRemoved() {
    return removed;
  }

  /** Sets {@link #getRemoved()}. */
  public MembershipChange setRemoved(List<String> removed) {
    this.removed = new ArrayList<>(removed);
    return this;
  }

  /** Whether members that the change does not name shall go, too. */
  public boolean isComplete() {
    return complete;
  }

  /** Sets {@link #isComplete()}. */
  public MembershipChange setComplete(boolean complete) {
    this.complete = complete;
    return this;
  }

  /**
   * The {@linkplain Membership#getVersion() version} of the members that the change builds on; -1,
   * the default, for any. If somebody else has changed them since, the change is refused.
   */
  public long getExpectedVersion() {
    return expectedVersion;
  }

  /** Sets {@link #getExpectedVersion()}. */
  public MembershipChange setExpectedVersion(long expectedVersion) {
    OptionChecks.range("expectedVersion", expectedVersion, -1, Long.MAX_VALUE);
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
    OptionChecks.range("silenceLimitMs", silenceLimitMs, 0, Integer.MAX_VALUE);
    this.silenceLimitMs = silenceLimitMs;
    return this;
  }

  /** Whether only to say what would happen. */
  public boolean isDryRun() {
    return dryRun;
  }

  /** Sets {@link #isDryRun()}. */
  public MembershipChange setDryRun(boolean dryRun) {
    this.dryRun = dryRun;
    return this;
  }

  /** What names the request; 0 until it is sent for the first time. */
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
