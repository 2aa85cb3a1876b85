package io.vertxraft.consensus;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.CommitMark;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.RaftMessage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Keeps apart the histories that arise when volumes are restored from snapshots.
 *
 * <p><b>Invariant.</b> A member never discards an entry up to its commit mark, and neither votes
 * for a log that lacks one nor acknowledges its entries. Raft guarantees this by itself, so no
 * check here takes effect unless a directory has been rolled back or replaced.
 *
 * <p>The mark is stored, but it may be stale after a crash, and so never decides what is applied.
 * For the same reason, entries beyond it are kept if their term has had two leaders: that proves a
 * rollback, after which they may be the only copy of acknowledged writes.
 */
public final class Histories {
  /**
   * A peer whose log belongs to another history.
   *
   * @param forkIndex the first index at which the logs are known to differ
   * @param markIndex the peer's commit mark
   * @param leads whether the peer has been elected
   */
  public record Conflict(long forkIndex, long markIndex, boolean leads) {}

  /** A peer's report, and when the peer was last heard. */
  private record Report(LogHistory history, long heardAt) {}

  /** Election timeouts for which a vote waits for a better choice than a doubtful one. */
  private static final int PATIENCE_TIMEOUTS = 10;

  private final MemberState state;
  private final LogView log;
  private final long storedIndex;
  private final Map<String, Conflict> conflicts = new TreeMap<>();

  /** The last reports of the members whose commit mark is beyond the local one. */
  private final Map<String, Report> ahead = new TreeMap<>();

  /** The last report of each peer, until there is a leader. */
  private final Map<String, LogHistory> reports = new TreeMap<>();

  /** Since when candidates that cannot be compared have been refused; null if none has. */
  private Long doubtedSince;

  Histories(MemberState state, LogView log, CommitMark stored) {
    this.state = state;
    this.log = log;
    // The log may be corrupt, or an earlier release may have replaced it.
    boolean isHeld =
        log.contains(stored.index()) && log.matches(stored.index(), stored.term(), stored.termId());
    this.storedIndex = isHeld ? stored.index() : 0;
  }

  /** Returns the last index that this member knows to be committed, also from before its start. */
  public long markIndex() {
    return Math.max(storedIndex, state.commitIndex());
  }

  /**
   * Returns the index of the mark that may be stored. The term in which its commit was learned is
   * durable, because the leader of an earlier term may lack the entry.
   */
  public long durableMarkIndex() {
    return Math.min(Math.max(storedIndex, state.releasedIndex()), log.durableIndex());
  }

  /** Returns the mark that may be stored. */
  public CommitMark durableMark() {
    long index = durableMarkIndex();
    return log.contains(index)
        ? new CommitMark(index, log.termAt(index), log.lineage().idAt(index))
        : CommitMark.NONE;
  }

  /** Returns the history of the local log. */
  public LogHistory own() {
    return new LogHistory(log.lineage(), log.lastIndex(), Math.min(markIndex(), log.lastIndex()));
  }

  /** Returns the peers whose messages are ignored, terms included, by id. */
  public Map<String, Conflict> conflicts() {
    return Collections.unmodifiableMap(conflicts);
  }

  /** Returns whether any peer has another history. */
  public boolean hasConflicts() {
    return !conflicts.isEmpty();
  }

  /** Returns whether a peer's messages are ignored. */
  public boolean conflictsWith(String peer) {
    return conflicts.containsKey(peer);
  }

  /**
   * Compares the report of a peer, which replaces its previous one.
   *
   * @param leaderTerm the term that the peer leads; 0 if it does not
   */
  void compare(String from, Origin origin, LogHistory theirs, long leaderTerm, long now) {
    LogHistory own = own();
    long fork = own.forkIndex(theirs);
    // From the term of a commit on, every leader has the entry.
    long bound =
        leaderTerm > 0 && leaderTerm >= state.term()
            ? own.markIndex()
            : Math.min(own.markIndex(), theirs.markIndex());
    ahead.remove(from);
    conflicts.remove(from);
    if (fork <= bound || (fork != LogHistory.NO_FORK && reusesTerm(origin, theirs.lineage()))) {
      conflicts.put(from, new Conflict(fork, theirs.markIndex(), leaderTerm > 0));
    } else if (theirs.markIndex() > own.markIndex()
        && state.configuration().isMember(from)
        && isComparable(theirs)) {
      ahead.put(from, new Report(theirs, now));
      boolean campaigns = !state.isLeader() && !(state.role() instanceof Follower);
      if (campaigns && !holdsAll()) {
        state.becomeFollower(state.term(), null, from + " has committed more entries", now);
      }
    }
    if (theirs.isKnown()) {
      reports.put(from, theirs);
    }
    // A learner cannot be elected, so it would be awaited for ever. It keeps its entries, and
    // stops.
    ahead
        .entrySet()
        .removeIf(
            peer ->
                !state.configuration().isVoter(peer.getKey())
                    && isLackedBy(any -> true, peer.getValue().history()));
  }

  /** Returns whether all voters have reported, and the selected ones lack committed entries. */
  private boolean isLackedBy(Predicate<String> selected, LogHistory committed) {
    for (String voter : state.configuration().voters()) {
      LogHistory history = voter.equals(state.nodeId()) ? own() : reports.get(voter);
      if (history == null || (selected.test(voter) && history.containsMarkOf(committed))) {
        return false;
      }
    }
    return true;
  }

  /** Returns the voters of priority 0 that must lead, because only they have awaited entries. */
  public List<String> neededToLead() {
    if (ahead.isEmpty()) {
      return List.of();
    }
    Priorities priorities = state.eligibility().priorities();
    return awaited().stream()
        .map(peer -> ahead.get(peer).history())
        .filter(committed -> isLackedBy(voter -> priorities.of(voter) > 0, committed))
        .flatMap(
            committed ->
                reports.keySet().stream()
                    .filter(state.configuration()::isVoter)
                    .filter(voter -> reports.get(voter).containsMarkOf(committed)))
        .distinct()
        .toList();
  }

  /** Compares the report in a request, which does not say whether its sender leads. */
  void compare(String from, Origin origin, LogHistory theirs, long now) {
    Conflict known = conflicts.get(from);
    compare(from, origin, theirs, known != null && known.leads() ? state.term() : 0, now);
  }

  /** Returns whether to ignore a message. Notes a leader that lacks a committed entry. */
  boolean ignores(String from, Origin origin, RaftMessage message, long now) {
    ahead.computeIfPresent(from, (peer, report) -> new Report(report.history(), now));
    if (conflictsWith(from)) {
      return true;
    }
    Conflict conflict = message.term() < state.term() ? null : conflictIn(origin, message);
    if (conflict != null) {
      conflicts.put(from, conflict);
    }
    return conflict != null;
  }

  private Conflict conflictIn(Origin origin, RaftMessage message) {
    if (message instanceof AppendEntries append) {
      long index = firstContradicted(origin, append);
      return index == 0 ? null : new Conflict(index, append.leaderCommit(), true);
    } else if (message instanceof Heartbeat beat && beat.commitTermId() != 0) {
      long index = beat.commitIndex();
      return isContradicted(origin, index, beat.commitTerm(), beat.commitTermId())
          ? new Conflict(index, index, true)
          : null;
    } else if (message instanceof InstallSnapshot offer) {
      LogHistory theirs = offer.history();
      long fork = own().forkIndex(theirs);
      return fork <= markIndex()
              || (fork != LogHistory.NO_FORK && reusesTerm(origin, theirs.lineage()))
          ? new Conflict(fork, theirs.markIndex(), true)
          : null;
    }
    return null;
  }

  /** Returns the first index at which a message is of another history; 0 if there is none. */
  private long firstContradicted(Origin origin, AppendEntries append) {
    long last = Math.min(append.lastIndex(), log.lastIndex());
    for (long index = append.prevLogIndex(); index <= last; index++) {
      boolean mayDiffer =
          index == append.prevLogIndex()
              || index == markIndex()
              || index == last
              || append.termAt(index) != append.termAt(index - 1);
      if (mayDiffer
          && isContradicted(origin, index, append.termAt(index), append.termIdAt(index))) {
        return index;
      }
    }
    return 0;
  }

  private boolean isContradicted(Origin origin, long index, long term, long termId) {
    return index <= log.lastIndex()
        && log.lineage().contradicts(index, term, termId)
        && (index <= markIndex() || reusesTerm(origin, Lineage.of(term, index, termId)));
  }

  /** Two bootstraps may use the same term, until one of them has given the group its identity. */
  private boolean reusesTerm(Origin origin, Lineage theirs) {
    return origin.groupId() != 0 && state.groupId() != 0 && log.lineage().reusesTermOf(theirs);
  }

  /** Returns whether a candidate's log has the entries that this member knows to be committed. */
  boolean areAllIn(LogHistory candidate, long now) {
    LogHistory own = own();
    return candidate.containsMarkOf(own)
        && (isComparable(candidate) || hasWaitedForOthers(now))
        && ahead.values().stream()
            .allMatch(
                report ->
                    candidate.containsMarkOf(report.history())
                        || isRival(report.history(), own)
                        || hasYielded(report, candidate, now));
  }

  /** Returns whether the local log has the entries that peers know to be committed. */
  boolean holdsAll() {
    return awaited().isEmpty();
  }

  /** Returns the peers that have reported committed entries which the local log lacks. */
  public List<String> awaited() {
    if (ahead.isEmpty()) {
      return List.of();
    }
    LogHistory own = own();
    return ahead.keySet().stream()
        .filter(peer -> !own.containsMarkOf(ahead.get(peer).history()))
        .filter(peer -> !isRival(ahead.get(peer).history(), own))
        .toList();
  }

  /** Returns whether a lineage reaches back to the local log, or there is nothing to protect. */
  boolean isComparable(LogHistory theirs) {
    return markIndex() == 0 || !theirs.hasForgotten(log.lastIndex());
  }

  /**
   * Such a candidate is either far ahead or of another history. If it is the latter, the intact
   * members elect one of their own meanwhile.
   */
  private boolean hasWaitedForOthers(long now) {
    doubtedSince = doubtedSince == null ? now : doubtedSince;
    return now - doubtedSince >= patienceNanos();
  }

  /**
   * Of two peers with conflicting commits, this member cannot tell which is right, and supports
   * neither. Returns whether the operator has decided by stopping the peer of this report.
   */
  private boolean hasYielded(Report report, LogHistory candidate, long now) {
    return now - report.heardAt() >= patienceNanos()
        && ahead.values().stream()
            .map(Report::history)
            .anyMatch(
                other -> other.isDivergedFrom(report.history()) && candidate.containsMarkOf(other));
  }

  private long patienceNanos() {
    return PATIENCE_TIMEOUTS * state.settings().electionTimeoutNanos();
  }

  /**
   * Returns whether the local log has continued in another way than a peer's. That peer cannot get
   * this member's vote, so waiting for its entries would leave the group without a leader.
   */
  private boolean isRival(LogHistory report, LogHistory own) {
    return own.isDivergedFrom(report)
        || (own.forkIndex(report) <= report.markIndex()
            && !log.isCoveredBy(report.lastTerm(), report.lastIndex()));
  }

  /** Forgets the reports that the local mark has reached, and all doubts once there is a leader. */
  void turnEnded() {
    if (!ahead.isEmpty()) {
      ahead.values().removeIf(report -> report.history().markIndex() <= markIndex());
    }
    if ((doubtedSince != null || !reports.isEmpty()) && state.leaderId() != null) {
      doubtedSince = null;
      reports.clear();
    }
  }
}
