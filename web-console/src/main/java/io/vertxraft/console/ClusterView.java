package io.vertxraft.console;

import io.vertx.core.json.JsonObject;
import io.vertxraft.FollowerStatus;
import io.vertxraft.PeerContact;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.Observation;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.quorum.VoterSets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The status reports of all members, as collected by one member. The input of {@link Explain}.
 *
 * @param seenFrom the member that collected the reports
 * @param timeMs wall-clock time in milliseconds since the epoch, for display
 * @param silentAfterMs the age of a report or contact after which a member counts as unreachable
 * @param noLeaderForMs how long no leader has been known, 0 while there is one
 * @param members one report per member of the group
 * @param followers the leader's view of its followers; empty without a fresh leader report
 */
public record ClusterView(
    String seenFrom,
    long timeMs,
    long silentAfterMs,
    long noLeaderForMs,
    List<MemberReport> members,
    List<FollowerReport> followers) {

  /** Copies the lists. */
  public ClusterView {
    members = List.copyOf(members);
    followers = List.copyOf(followers);
  }

  /** Returns the collecting member's own report. */
  public Optional<MemberReport> own() {
    return member(seenFrom);
  }

  /** Returns the report of a member. */
  public Optional<MemberReport> member(String nodeId) {
    return members.stream().filter(m -> m.nodeId().equals(nodeId)).findFirst();
  }

  /**
   * Returns whether a report is current: the member responds, and the report is not a leadership
   * claim that predates a newer term.
   */
  public boolean isFresh(MemberReport member) {
    return member.isFresh(silentAfterMs) && !isOvertaken(member);
  }

  /** Returns whether the member last reported being the leader and a newer term has since begun. */
  private boolean isOvertaken(MemberReport member) {
    return member.claimsToLead()
        && members.stream()
            .filter(other -> other.isFresh(silentAfterMs))
            .filter(other -> other.status().getTerm() > member.status().getTerm())
            .anyMatch(other -> other.status().getRoleSinceMs() + other.ageMs() < member.ageMs());
  }

  /**
   * Returns the milliseconds since any reporting member last had contact with the given member.
   *
   * @return empty if there has never been a contact
   */
  public OptionalLong silenceMs(MemberReport member) {
    LongStream own = member.status() == null ? LongStream.empty() : LongStream.of(member.ageMs());
    LongStream others =
        members.stream()
            .filter(other -> other.status() != null && !other.nodeId().equals(member.nodeId()))
            .flatMapToLong(
                other ->
                    other.status().getContacts().stream()
                        .filter(contact -> member.nodeId().equals(contact.getNodeId()))
                        .mapToLong(PeerContact::getHeardAgeMs)
                        .filter(ageMs -> ageMs >= 0)
                        .map(ageMs -> ageMs + other.ageMs()));
    return LongStream.concat(own, others).min();
  }

  /** Returns a member's JSON form, with the fields that are derived from all reports. */
  public JsonObject toJson(MemberReport member) {
    OptionalLong silence = silenceMs(member);
    return member
        .toJson(silentAfterMs)
        .put("fresh", isFresh(member))
        .put("silenceMs", silence.isPresent() ? silence.getAsLong() : -1);
  }

  /** Returns the members whose reports are current. */
  public List<MemberReport> fresh() {
    return members.stream().filter(this::isFresh).toList();
  }

  /**
   * Returns the ids of the members that report being {@linkplain RaftStatus#isIsolated() isolated}.
   * They still count for the quorum.
   */
  public List<String> isolated() {
    return fresh().stream().filter(m -> m.status().isIsolated()).map(MemberReport::nodeId).toList();
  }

  /** Returns the member with a current report that claims leadership in the highest term. */
  public Optional<MemberReport> claimant() {
    return fresh().stream()
        .filter(MemberReport::claimsToLead)
        .reduce((a, b) -> b.status().getTerm() > a.status().getTerm() ? b : a);
  }

  /** Returns the verdict from which all quorum figures derive. Its type is not part of the API. */
  public QuorumVerdict verdict() {
    List<Observation> observations = members.stream().map(this::observation).toList();
    return QuorumVerdict.of(seenFrom, observations, silentAfterMs, this::progress);
  }

  private Observation observation(MemberReport member) {
    boolean fails = member.error() != null || member.unansweredMs() > 0;
    return new Observation(
        member.nodeId(),
        member.status(),
        member.ageMs(),
        isFresh(member),
        fails ? member.unansweredMs() : -1);
  }

  private MemberCondition progress(FollowerStatus status) {
    return followers.stream()
        .filter(follower -> follower.nodeId().equals(status.getNodeId()))
        .map(
            follower ->
                switch (follower.state()) {
                  case HEALTHY -> MemberCondition.UP;
                  case CATCHING_UP, SNAPSHOT -> MemberCondition.CATCHING_UP;
                  case FALLING_BEHIND, STALLED -> MemberCondition.BEHIND;
                })
        .findFirst()
        .orElse(MemberCondition.UNKNOWN);
  }

  /** Returns the ids of the voters, according to the report with the newest membership. */
  public List<String> voters() {
    return verdict().voters().voters();
  }

  /** Returns the voter sets whose majorities form a quorum: one, or two during joint consensus. */
  public List<VoterSet> configurations() {
    List<List<String>> sets = verdict().voters().sets();
    VoterSet current = new VoterSet("current", sets.get(0));
    return sets.size() == 1
        ? List.of(current)
        : List.of(current, new VoterSet("next", sets.get(1)));
  }

  /**
   * Returns the voters that currently count for a quorum: those that are reachable, can store
   * entries and, if there is a leader, are in sync with it.
   */
  public Set<String> countedOn() {
    return new LinkedHashSet<>(verdict().counted());
  }

  /** Returns the quorum size; during joint consensus, that of the set with the smaller margin. */
  public int majority() {
    return verdict().tally().required();
  }

  /** Returns how many voters may fail when all are healthy. */
  public int faultTolerance() {
    VoterSets sets = verdict().voters();
    return sets.tally(sets.voters()).spare();
  }

  /** Returns the number of voters that count, in the set to which {@link #majority()} refers. */
  public int inStep() {
    return verdict().tally().up();
  }

  /** Returns the number of voters that the leader reaches, including itself. */
  public int heardByLeader() {
    return 1 + (int) votingFollowers().filter(this::isHeard).count();
  }

  private Stream<FollowerReport> votingFollowers() {
    List<String> voters = voters();
    return followers.stream().filter(follower -> voters.contains(follower.nodeId()));
  }

  /** Returns whether the follower has responded to the leader within {@code silentAfterMs}. */
  public boolean isHeard(FollowerReport follower) {
    long ageMs = follower.status().getLastContactAgeMs();
    return ageMs >= 0 && ageMs <= silentAfterMs;
  }
}
