package io.vertxraft.console.impl.explain;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.NodeState;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.Explanation;
import io.vertxraft.console.FollowerReport;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.Sentence;
import io.vertxraft.console.Sentence.Evidence;
import io.vertxraft.console.Sentence.Severity;
import io.vertxraft.console.impl.text.Conditions;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Derives a group's health and findings from a view. */
public final class Explainer {
  /** A larger gap between two indexes of one member is a finding. */
  static final long BACKLOG_ENTRIES_MAX = 1_000;

  private final ClusterView view;
  private final QuorumVerdict verdict;
  private final List<Sentence> sentences = new ArrayList<>();

  private Explainer(ClusterView view) {
    this.view = view;
    this.verdict = view.verdict();
  }

  /** Returns the health and findings for a view. */
  public static Explanation explain(ClusterView view) {
    return new Explainer(view).explain();
  }

  /** Returns what the console's own node advises while it awaits the creation of its group. */
  static Optional<String> bootstrapAdvice(ClusterView view) {
    return view.own().map(MemberReport::status).map(RaftStatus::getBootstrapAdvice);
  }

  private Explanation explain() {
    if (bootstrapAdvice(view).isPresent()) {
      add(Severity.WARNING, "No group has been created", fact(view.own().orElseThrow(), "empty"));
      return done(ClusterHealth.NO_LEADER, "Waiting: no group has been created", null, List.of());
    }
    List<Sentence> disagreements = Disagreements.of(view);
    Optional<MemberReport> leader = verdict.leader().flatMap(s -> view.member(s.getNodeId()));
    return switch (verdict.state()) {
      case REMOVED -> outside("Removed", "was removed from the group");
      case WAITING -> outside("Waiting", "has not been added to a group yet");
      case ELECTING, QUORUM_LOST, UNKNOWN -> withoutLeader(view.claimant(), disagreements);
      case HEALTHY, DEGRADED -> {
        if (leader.isEmpty()) {
          MemberReport follower =
              verdict.followerOfUnseenLeader().flatMap(view::member).orElseThrow();
          yield withUnseenLeader(follower, disagreements);
        }
        yield isNew(leader.get()) && view.heardByLeader() < view.majority()
            ? newLeader(leader.get(), disagreements)
            : withLeader(leader.get(), disagreements);
      }
    };
  }

  /** A node outside the group has an outdated member list, so it judges nobody. */
  private Explanation outside(String title, String predicate) {
    MemberReport own = view.own().orElseThrow();
    String text = format("This node (%s) %s", own.nodeId(), predicate);
    add(Severity.WARNING, text, fact(own, "state " + own.status().getState()));
    return done(ClusterHealth.NO_LEADER, title + ": " + afterColon(text), null, List.of());
  }

  private Explanation withLeader(MemberReport leader, List<Sentence> disagreements) {
    RaftStatus status = leader.status();
    String leads =
        format(
            "%s has led term %d for %s%s",
            leader.nodeId(),
            status.getTerm(),
            Words.duration(status.getRoleSinceMs()),
            status.isQuiescent() ? " and is quiescent" : "");
    failedMembers();
    // List causes before their effects, such as lagging followers.
    SlowFindings.add(view, verdict, sentences);
    AbsentMembers.add(view, verdict, null, sentences);
    followers(leader);
    backlogs();
    MemberFindings.add(view, verdict, sentences);
    if (!status.isLeaderReady()) {
      add(
          Severity.WARNING,
          format(
              "%s is not ready: it has not applied the first entry of term %d",
              leader.nodeId(), status.getTerm()),
          fact(leader, "commit index " + status.getCommitIndex()));
    }
    unexplainedMembers(leader);
    boolean healthy = mostImportant(disagreements).isEmpty();
    String headline =
        healthy
            ? format("Healthy: %s; %s", leads, faultTolerance())
            : format(
                "Degraded: %s; %s, %s",
                afterColon(mostImportant(disagreements).get().text()), leads, faultTolerance());
    addFirst(Sentence.of(Severity.INFO, leads, leadsEvidence(leader)));
    addLast(Sentence.of(Severity.INFO, membership()));
    return done(
        healthy ? ClusterHealth.HEALTHY : ClusterHealth.DEGRADED,
        headline,
        leader.nodeId(),
        disagreements);
  }

  private Evidence[] leadsEvidence(MemberReport leader) {
    Evidence hears =
        fact(
            leader,
            format(
                "reaches %d of %s, including itself",
                view.heardByLeader(), Words.count(view.voters().size(), "voter", "voters")));
    String cause = leader.status().getRoleCause();
    return cause == null
        ? new Evidence[] {hears}
        : new Evidence[] {hears, fact(leader, "cause: " + Words.plain(cause))};
  }

  private Explanation newLeader(MemberReport leader, List<Sentence> disagreements) {
    RaftStatus status = leader.status();
    String text =
        format(
            "%s has just won term %d and is waiting for responses from a quorum",
            leader.nodeId(), status.getTerm());
    addFirst(Sentence.of(Severity.WARNING, text, heardBy(leader)));
    failedMembers();
    AbsentMembers.add(view, verdict, null, sentences);
    return done(ClusterHealth.DEGRADED, "Degraded: " + text, leader.nodeId(), disagreements);
  }

  /** Handles a leader that is unreachable from here but that a member still follows. */
  private Explanation withUnseenLeader(MemberReport follower, List<Sentence> disagreements) {
    RaftStatus status = follower.status();
    String leader = status.getLeaderId();
    List<String> hearers =
        view.fresh().stream()
            .filter(m -> hears(m, leader, status.getTerm()) && hasHeardSince(m, leader))
            .map(MemberReport::nodeId)
            .toList();
    long silentMs =
        view.member(leader)
            .map(member -> view.silenceMs(member).orElse(member.ageMs()))
            .orElse(status.getLeaderContactAgeMs());
    String text =
        hearers.isEmpty()
            ? format(
                "%s, the leader of term %d, has been unreachable for %s",
                leader, status.getTerm(), Words.duration(silentMs))
            : format(
                "%s leads term %d and reaches %s, but does not respond to %s",
                leader, status.getTerm(), Words.list(hearers), view.seenFrom());
    addFirst(
        Sentence.of(
            Severity.WARNING,
            text,
            fact(
                follower,
                "last contact " + Words.duration(status.getLeaderContactAgeMs()) + " ago")));
    failedMembers();
    AbsentMembers.add(view, verdict, leader, sentences);
    backlogs();
    SlowFindings.add(view, verdict, sentences);
    MemberFindings.add(view, verdict, sentences);
    return done(ClusterHealth.DEGRADED, "Degraded: " + text, leader, disagreements);
  }

  private Explanation withoutLeader(Optional<MemberReport> claimant, List<Sentence> disagreements) {
    StuckEntries.add(view, sentences);
    claimant
        .filter(
            leader -> verdict.leader().isEmpty() && verdict.state() == QuorumVerdict.State.ELECTING)
        .ifPresent(
            leader ->
                add(
                    Severity.CRITICAL,
                    format(
                        "%s claims to lead term %d, but reaches only %d of %d voters; %d"
                            + " are required",
                        leader.nodeId(),
                        leader.status().getTerm(),
                        view.heardByLeader(),
                        view.voters().size(),
                        view.majority()),
                    heardBy(leader)));
    if (view.fresh().stream().noneMatch(Explainer::leadsButIsStuck)) {
      LeaderlessReasons.add(view, verdict, sentences);
    }
    otherFailedMembers();
    AbsentMembers.add(
        view,
        verdict,
        LeaderlessReasons.lostLeader(view, verdict).map(MemberReport::nodeId).orElse(null),
        sentences);
    backlogs();
    SlowFindings.add(view, verdict, sentences);
    MemberFindings.add(view, verdict, sentences);
    String since =
        view.noLeaderForMs() > 0
            ? "No leader for " + Words.duration(view.noLeaderForMs())
            : "No leader";
    String headline =
        sentences.isEmpty() ? since : since + ": " + afterColon(sentences.get(0).text());
    if (verdict.leader().isPresent()
        && verdict.state() == QuorumVerdict.State.QUORUM_LOST
        && !sentences.isEmpty()) {
      // The leader reaches a quorum, but too few of its members can store entries.
      headline = sentences.get(0).text();
    }
    String leaderId = verdict.leader().map(RaftStatus::getNodeId).orElse(null);
    return done(ClusterHealth.NO_LEADER, headline, leaderId, disagreements);
  }

  /** Lowercases the first letter for use after a colon, unless the text begins with a node id. */
  private String afterColon(String text) {
    boolean startsWithId =
        view.members().stream()
            .map(MemberReport::nodeId)
            .anyMatch(id -> text.startsWith(id + " ") || text.startsWith(id + ","));
    return startsWithId ? text : text.substring(0, 1).toLowerCase(Locale.ROOT) + text.substring(1);
  }

  private Explanation done(
      ClusterHealth health, String headline, String leaderId, List<Sentence> disagreements) {
    sentences.sort(Comparator.comparing(Sentence::severity));
    return new Explanation(health, headline, leaderId, sentences, disagreements);
  }

  private boolean isNew(MemberReport leader) {
    return leader.status().getRoleSinceMs() <= view.silentAfterMs();
  }

  /**
   * Returns whether a member has heard from the leader since status requests to it began failing.
   */
  private boolean hasHeardSince(MemberReport member, String leaderId) {
    long heardMs = member.status().getLeaderContactAgeMs() + member.ageMs();
    return view.member(leaderId).filter(leader -> leader.unansweredMs() < heardMs).isEmpty();
  }

  private boolean hears(MemberReport member, String leaderId, long term) {
    RaftStatus status = member.status();
    return leaderId.equals(status.getLeaderId())
        && !leaderId.equals(member.nodeId())
        && status.getTerm() == term
        && status.getState() == NodeState.RUNNING
        && status.getLeaderContactAgeMs() >= 0
        && status.getLeaderContactAgeMs() <= view.silentAfterMs();
  }

  /** Such a leader still replicates, but its state machine cannot serve requests. */
  private static boolean leadsButIsStuck(MemberReport member) {
    return StuckEntries.isStuck(member) && member.status().getRole() == RaftRole.LEADER;
  }

  private void failedMembers() {
    StuckEntries.add(view, sentences);
    otherFailedMembers();
  }

  private void otherFailedMembers() {
    for (MemberReport member : view.members()) {
      if (member.hasFailed() && !StuckEntries.isStuck(member)) {
        add(
            Severity.WARNING,
            format("%s has failed: %s", member.nodeId(), failure(member)),
            fact(member, "state FAILED"));
      }
    }
  }

  private static String failure(MemberReport member) {
    String failure = member.status().getFailure();
    return failure == null || failure.isBlank() ? "no reason reported" : Words.plain(failure);
  }

  private void followers(MemberReport leader) {
    Optional<MemberVerdict> blocker = PendingChange.of(verdict).flatMap(PendingChange::blocker);
    for (FollowerReport follower : view.followers()) {
      MemberVerdict member = verdict.member(follower.nodeId()).orElse(null);
      if (member != null
          && member.condition().isLagging()
          && !blocker.equals(Optional.of(member))) {
        add(
            verdict.isInOrder(member) ? Severity.INFO : Severity.WARNING,
            view.isHeard(follower)
                ? followerText(follower, leader.nodeId())
                : Conditions.describe(member),
            replication(leader, follower));
      }
    }
  }

  /** Reports the conditions that no other finding covers. */
  private void unexplainedMembers(MemberReport leader) {
    for (MemberVerdict member : verdict.members()) {
      boolean isUncovered =
          switch (member.condition()) {
            case UP, STARTING, STOPPING, WAITING, REMOVED, UNKNOWN -> true;
            case RECOVERING -> view.fresh().stream().noneMatch(own -> isRecovering(own, member));
            default -> false;
          };
      if (isUncovered && !verdict.isInOrder(member)) {
        add(
            Severity.WARNING,
            verdict.isDemoted(member)
                ? member.nodeId() + " has a new directory, and votes again once it has caught up"
                : Conditions.describe(member),
            fact(leader, "not counted for the quorum"));
      }
    }
  }

  private static boolean isRecovering(MemberReport report, MemberVerdict member) {
    return report.nodeId().equals(member.nodeId()) && report.status().isRecovering();
  }

  static Evidence replication(MemberReport leader, FollowerReport follower) {
    long contactAgeMs = follower.status().getLastContactAgeMs();
    String holds =
        follower.isLagKnown()
            ? format(
                "match %d of %d", follower.status().getMatchIndex(), leader.status().getLastIndex())
            : "match index unknown";
    if (follower.fetchesSnapshot()) {
      holds += ", snapshot up to index " + follower.status().getSnapshotIndex();
    }
    return fact(
        leader,
        format(
            "%s, last contact %s",
            holds, contactAgeMs < 0 ? "never" : Words.duration(contactAgeMs) + " ago"));
  }

  private String followerText(FollowerReport follower, String leaderId) {
    String id = follower.nodeId();
    String lag =
        follower.isLagKnown()
            ? Words.count(follower.lagEntries(), "entry", "entries")
            : "an unknown number of entries";
    return switch (follower.state()) {
      case HEALTHY, CATCHING_UP ->
          !follower.isLagKnown()
              ? format("%s has not yet reported its match index to %s", id, leaderId)
              : format("%s is catching up: %s behind %s", id, lag, leaderId);
      case FALLING_BEHIND -> format("%s is falling behind: %s behind %s", id, lag, leaderId);
      case SNAPSHOT ->
          format(
              "%s is downloading a snapshot, because the entries it needs were"
                  + " compacted: it has %s",
              id, snapshotProgress(follower));
      case STALLED ->
          follower.fetchesSnapshot()
              ? format(
                  "%s responds to leader %s, but its snapshot download has stalled for %s:"
                      + " it has %s",
                  id,
                  leaderId,
                  Words.duration(follower.snapshotStillMs()),
                  snapshotProgress(follower))
              : format(
                  "%s responds to leader %s but accepts no entries: %s behind", id, leaderId, lag);
    };
  }

  private static String snapshotProgress(FollowerReport follower) {
    return SnapshotFindings.progress(
        follower.status().getSnapshotBytesDone(), follower.status().getSnapshotBytesTotal());
  }

  private void backlogs() {
    for (MemberReport member : view.fresh()) {
      if (SlowFindings.isCatchingUp(verdict, member)) {
        continue;
      }
      RaftStatus status = member.status();
      long toApply = status.getCommitIndex() - status.getAppliedIndex();
      if (toApply > BACKLOG_ENTRIES_MAX
          && !status.isRecovering()
          && !SnapshotFindings.isLoading(status)) {
        add(
            Severity.WARNING,
            format(
                "%s has %s committed but not applied: its state machine is slow",
                member.nodeId(), Words.count(toApply, "entry", "entries")),
            fact(
                member,
                format(
                    "commit %d, applied %d", status.getCommitIndex(), status.getAppliedIndex())));
      }
      long toSync = status.getLastIndex() - status.getDurableIndex();
      if (toSync > BACKLOG_ENTRIES_MAX) {
        add(
            Severity.WARNING,
            format(
                "%s has %s not yet durable: its disk is slow",
                member.nodeId(), Words.count(toSync, "entry", "entries")),
            fact(
                member,
                format("last %d, durable %d", status.getLastIndex(), status.getDurableIndex())));
      }
    }
  }

  private String faultTolerance() {
    String copies =
        verdict.witnesses() == 0
            ? ""
            : format(", %s of the state", Words.count(verdict.copies().size(), "copy", "copies"));
    return verdict.faultTolerance().isPresent()
        ? "fault tolerance " + verdict.faultTolerance().getAsInt() + copies
        : "no quorum is in sync";
  }

  private String membership() {
    return format(
        "%s, quorum %d, tolerates %s",
        Banner.members(verdict),
        view.majority(),
        Words.count(view.faultTolerance(), "failure", "failures"));
  }

  private Optional<Sentence> mostImportant(List<Sentence> disagreements) {
    List<Sentence> all = new ArrayList<>(disagreements);
    all.addAll(sentences);
    return all.stream()
        .filter(s -> s.severity() != Severity.INFO)
        .min(Comparator.comparing(Sentence::severity));
  }

  private Evidence heardBy(MemberReport leader) {
    List<String> heard =
        view.followers().stream().filter(view::isHeard).map(FollowerReport::nodeId).toList();
    return fact(leader, heard.isEmpty() ? "reaches no follower" : "reaches " + Words.list(heard));
  }

  private void add(Severity severity, String text, Evidence... evidence) {
    sentences.add(Sentence.of(severity, text, evidence));
  }

  private void addFirst(Sentence sentence) {
    sentences.add(0, sentence);
  }

  private void addLast(Sentence sentence) {
    sentences.add(sentence);
  }

  static Evidence fact(MemberReport member, String fact) {
    return new Evidence(member.nodeId(), member.ageMs(), fact);
  }
}
