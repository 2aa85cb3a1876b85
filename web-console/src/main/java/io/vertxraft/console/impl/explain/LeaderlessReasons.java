package io.vertxraft.console.impl.explain;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.NodeState;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.Sentence;
import io.vertxraft.console.Sentence.Evidence;
import io.vertxraft.console.Sentence.Severity;
import io.vertxraft.console.impl.text.Conditions;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.quorum.Tally;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Findings on why a group has no leader, most significant first. */
final class LeaderlessReasons {
  private LeaderlessReasons() {}

  static void add(ClusterView view, QuorumVerdict verdict, List<Sentence> sentences) {
    if (verdict.state() != QuorumVerdict.State.ELECTING) {
      // Elections are futile without a quorum, so they are no further problem.
      sentences.add(tooFewMembers(view, verdict));
      return;
    }
    verdict
        .leader()
        .flatMap(witness -> view.member(witness.getNodeId()))
        .ifPresent(witness -> sentences.add(leadingWitness(witness)));
    silentLeader(view, verdict, sentences);
    splitVote(view, sentences);
    campaigns(view, sentences);
    if (sentences.isEmpty()) {
      sentences.add(waiting(view));
    }
  }

  private static Sentence leadingWitness(MemberReport witness) {
    RaftStatus status = witness.status();
    return Sentence.of(
        Severity.CRITICAL,
        format(
            "%s is a witness, and leads term %d only until a data member has caught up",
            witness.nodeId(), status.getTerm()),
        Explainer.fact(witness, "last index " + status.getLastIndex()));
  }

  private static Sentence tooFewMembers(ClusterView view, QuorumVerdict verdict) {
    List<Evidence> evidence = new ArrayList<>();
    boolean areAbsent = true;
    for (MemberVerdict member : verdict.members()) {
      if (member.voter() && !member.counts()) {
        evidence.add(new Evidence(view.seenFrom(), 0, Conditions.describe(member)));
        areAbsent &= member.condition().isAbsent();
      }
    }
    Tally tally = verdict.tally();
    String text =
        format(
            "%s: %d of %s %s, %d required",
            verdict.state() == QuorumVerdict.State.UNKNOWN ? "No quorum reachable" : "Quorum lost",
            tally.up(),
            Words.count(tally.voters(), "voter", "voters"),
            areAbsent ? "reachable from " + view.seenFrom() : "available",
            tally.required());
    return new Sentence(Severity.CRITICAL, text, evidence);
  }

  private static Evidence whyNotAble(ClusterView view, MemberReport member) {
    String error = member.error() == null ? "no response yet" : Words.plain(member.error());
    return new Evidence(
        view.seenFrom(),
        0,
        format(
            "%s unreachable for %s: %s", member.nodeId(), Words.duration(member.ageMs()), error));
  }

  /** Returns the last leader, if its loss is the reason for an election. */
  static Optional<MemberReport> lostLeader(ClusterView view, QuorumVerdict verdict) {
    return view.members().stream()
        .filter(member -> verdict.state() == QuorumVerdict.State.ELECTING)
        .filter(member -> member.claimsToLead() && !view.isFresh(member))
        .max(Comparator.comparingLong(member -> member.status().getTerm()));
  }

  private static void silentLeader(
      ClusterView view, QuorumVerdict verdict, List<Sentence> sentences) {
    lostLeader(view, verdict)
        .ifPresent(
            leader ->
                sentences.add(
                    Sentence.of(
                        Severity.CRITICAL,
                        format(
                            "%s, the leader of term %d, has been unreachable for %s",
                            leader.nodeId(),
                            leader.status().getTerm(),
                            Words.duration(view.silenceMs(leader).orElse(leader.ageMs()))),
                        whyNotAble(view, leader))));
  }

  /** Reports votes for different candidates in the highest term. */
  private static void splitVote(ClusterView view, List<Sentence> sentences) {
    long term = view.fresh().stream().mapToLong(m -> m.status().getTerm()).max().orElse(0);
    List<MemberReport> voters =
        view.fresh().stream()
            .filter(m -> m.status().getTerm() == term && m.status().getVotedFor() != null)
            .toList();
    long candidates = voters.stream().map(m -> m.status().getVotedFor()).distinct().count();
    if (candidates > 1) {
      List<Evidence> evidence =
          voters.stream()
              .map(m -> Explainer.fact(m, "voted for " + m.status().getVotedFor()))
              .toList();
      sentences.add(
          new Sentence(
              Severity.WARNING,
              format("Split vote in term %d between %d candidates", term, candidates),
              evidence));
    }
  }

  private static void campaigns(ClusterView view, List<Sentence> sentences) {
    for (MemberReport member : view.fresh()) {
      RaftStatus status = member.status();
      if (status.getState() != NodeState.RUNNING) {
        continue;
      }
      Evidence evidence =
          Explainer.fact(
              member,
              format(
                  "%s for %s, last index %d, %s",
                  status.getRole(),
                  Words.duration(status.getRoleSinceMs()),
                  status.getLastIndex(),
                  Words.count(
                      status.getElectionsStarted(), "election started", "elections started")));
      if (status.getRole() == RaftRole.CANDIDATE) {
        String text = format("%s is a candidate in term %d", member.nodeId(), status.getTerm());
        sentences.add(campaign(view, member, text, evidence));
      } else if (status.getRole() == RaftRole.PRE_CANDIDATE) {
        String text =
            format("%s is running a pre-vote for term %d", member.nodeId(), status.getTerm() + 1);
        sentences.add(campaign(view, member, text, evidence));
      }
    }
  }

  /** Notes if too many members have a longer log for the candidate to win. */
  private static Sentence campaign(
      ClusterView view, MemberReport candidate, String text, Evidence evidence) {
    List<MemberReport> ahead =
        view.fresh().stream()
            .filter(m -> m.status().getState() == NodeState.RUNNING)
            .filter(m -> m.status().getLastIndex() > candidate.status().getLastIndex())
            .toList();
    if (view.voters().size() - ahead.size() >= view.majority()) {
      return Sentence.of(Severity.WARNING, text, evidence);
    }
    List<Evidence> facts = new ArrayList<>(List.of(evidence));
    ahead.forEach(m -> facts.add(Explainer.fact(m, "last index " + m.status().getLastIndex())));
    return new Sentence(
        Severity.WARNING,
        format(
            "%s, but %s have longer logs and are unlikely to vote for it",
            text, Words.list(ahead.stream().map(MemberReport::nodeId).toList())),
        facts);
  }

  private static Sentence waiting(ClusterView view) {
    List<Evidence> evidence =
        view.fresh().stream()
            .sorted(Comparator.comparing(MemberReport::nodeId))
            .map(
                m ->
                    Explainer.fact(
                        m, format("%s in term %d", m.status().getRole(), m.status().getTerm())))
            .toList();
    return new Sentence(
        Severity.WARNING, "No election has started yet; election timers are running", evidence);
  }
}
