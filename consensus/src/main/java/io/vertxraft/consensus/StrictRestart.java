package io.vertxraft.consensus;

import io.vertxraft.consensus.format.EarlierHistories;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.LogHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The strict startup handshake, which assumes that the directory may have been rolled back.
 *
 * <p><b>Invariant.</b> The member counts for no vote, commit or read until every quorum that can
 * include a message from before its start also includes a voter that has reported its term and last
 * entry afterwards. It then votes only in later terms, and only for a log that is as up to date as
 * those of all these voters. So the rollback of one directory loses nothing.
 *
 * <p>One round of reports is not enough, because a leader or candidate may hold a forgotten message
 * and complete its quorum after the reports. The first round therefore puts an end to that. If all
 * voters answer, each has either reported what such messages can achieve, or lost them in a
 * restart. If some stay silent, the others move to a later term, in which those messages are void.
 * The second round collects the reports.
 */
public final class StrictRestart {
  /**
   * How far the term moves if a voter is silent. That voter would need as many pre-votes in a row
   * to get ahead, each from a quorum that never receives its vote request.
   */
  private static final long FENCE_TERMS = 1_000;

  private final MemberState state;
  private final Map<String, IntroductionReply> reports = new TreeMap<>();

  /** The peers that have answered a request of the current round. */
  private final Set<String> confirmed = new TreeSet<>();

  /** The voters for which the second round has begun; null in the first. */
  private Set<String> surveyed;

  /** Whether the directory was unused at the start. */
  private boolean wasEmpty;

  private int round;
  private long fenceTerm;
  private boolean isPending;

  StrictRestart(MemberState state) {
    this.state = state;
  }

  /** Turns the check on. Call before the first turn. */
  public void require() {
    isPending = true;
    wasEmpty = state.log().lastIndex() == 0;
  }

  /** Returns whether this member does not count yet. */
  public boolean isPending() {
    return isPending;
  }

  /** Returns whether this member still waits for the answers or the entries of a voter. */
  public boolean isWaiting() {
    return isPending || !awaited().isEmpty();
  }

  /** Returns the number of the current round, which a reply must be passed with. */
  public int round() {
    return round;
  }

  /** Returns the term that a peer must have reached before it answers. */
  long minTerm() {
    return isPending ? fenceTerm : 0;
  }

  /**
   * Returns the voters that have to be asked. They include those with entries that this member
   * lacks, because a crash may yet take these from them.
   */
  public List<String> awaited() {
    if (!isPending) {
      return reports.isEmpty()
          ? List.of()
          : reports.keySet().stream().filter(id -> !isHeld(reports.get(id))).toList();
    }
    Set<String> voters = otherVoters();
    Set<String> answered = voters.equals(surveyed) ? confirmed : reports.keySet();
    // A voter that is being refilled will count later.
    voters.removeIf(id -> answered.contains(id) && EarlierHistories.counts(reports.get(id)));
    return List.copyOf(voters);
  }

  /** Records the reply to a request of the given round. */
  void answered(String from, IntroductionReply reply, int askedRound) {
    boolean isCurrent =
        surveyed != null && askedRound == round && EarlierHistories.hasReached(reply, fenceTerm);
    if (isPending && isCurrent) {
      confirmed.add(from);
    }
    if (isPending
        ? isCurrent || !confirmed.contains(from)
        : isCurrent && reports.containsKey(from)) {
      reports.put(from, reply);
    }
  }

  /**
   * Begins the second round, or ends the check.
   *
   * @param hasWaited whether silent voters have had their time to answer
   */
  void advance(boolean hasWaited, long now) {
    if (!isPending) {
      reports.values().removeIf(this::isHeld);
      return;
    }
    Set<String> voters = otherVoters();
    boolean haveAll = reports.keySet().containsAll(voters);
    if (!voters.equals(surveyed) && (haveAll || (hasWaited && isEnough(reports.keySet())))) {
      surveyed = voters;
      round++;
      confirmed.clear();
    }
    if (!voters.equals(surveyed)) {
      return;
    }
    if (!haveAll && fenceTerm == 0 && mayHaveVoted()) {
      fenceTerm = state.term() + FENCE_TERMS;
      state.becomeFollower(fenceTerm, null, "a voter is silent in the strict restart check", now);
      state.stepped(Probe.Step.INTRODUCED);
    }
    if (isEnough(confirmed)) {
      isPending = false;
      reports.keySet().retainAll(confirmed);
      reports.keySet().retainAll(voters);
      reports.values().removeIf(report -> !EarlierHistories.counts(report));
    }
  }

  /** Returns whether a log that ends with this entry is as up to date as all reported ones. */
  boolean isCoveredBy(long lastTerm, long lastIndex) {
    return !isPending
        && reports.values().stream().allMatch(report -> covers(lastTerm, lastIndex, report));
  }

  /** An empty directory that no reported configuration knows is new, and not rolled back. */
  private boolean mayHaveVoted() {
    long incarnation = state.handshake().incarnation();
    return !wasEmpty
        || reports.values().stream()
            .map(IntroductionReply::members)
            .anyMatch(members -> !members.isKnown() || members.counts(state.nodeId(), incarnation));
  }

  private boolean isHeld(IntroductionReply report) {
    return covers(state.log().lastTerm(), state.log().lastIndex(), report);
  }

  private static boolean covers(long lastTerm, long lastIndex, IntroductionReply report) {
    LogHistory theirs = EarlierHistories.of(report);
    return Handshake.covers(lastTerm, lastIndex, theirs.lastTerm(), theirs.lastIndex());
  }

  /**
   * Returns whether the peers meet every quorum that includes this member. One that has lost its
   * own entries proves nothing, so that it takes the answers of all.
   */
  private boolean isEnough(Set<String> peers) {
    for (Set<String> voters : voterSets()) {
      long answers =
          voters.stream()
              .filter(id -> peers.contains(id) && EarlierHistories.counts(reports.get(id)))
              .count();
      boolean haveAll =
          voters.stream().allMatch(id -> id.equals(state.nodeId()) || peers.contains(id));
      if (!haveAll && answers <= voters.size() - Quorum.majority(voters.size())) {
        return false;
      }
    }
    return true;
  }

  private Set<String> otherVoters() {
    Set<String> others = new TreeSet<>();
    voterSets().forEach(others::addAll);
    others.remove(state.nodeId());
    return others;
  }

  /** The rollback may have removed configurations, so those of longer logs count too. */
  private List<Set<String>> voterSets() {
    List<Configuration> configurations = new ArrayList<>(List.of(state.configuration()));
    reports.values().stream()
        .filter(report -> report.members().isKnown() && !isHeld(report))
        .forEach(report -> configurations.add(report.members().configuration()));
    List<Set<String>> sets = new ArrayList<>();
    configurations.forEach(each -> sets.addAll(List.of(each.voters(), each.outgoing())));
    return sets;
  }
}
