package io.vertxraft.console.impl.explain;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.PeerContact;
import io.vertxraft.RaftAlarm;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.Sentence;
import io.vertxraft.console.Sentence.Evidence;
import io.vertxraft.console.Sentence.Severity;
import io.vertxraft.console.impl.text.Conditions;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** One finding for each member that is out of contact, with the evidence of all reporters. */
final class AbsentMembers {
  private AbsentMembers() {}

  /**
   * Adds the findings, and the one on a membership change, which may be waiting for such a member.
   *
   * @param explained a member that another finding covers, or null
   */
  static void add(
      ClusterView view, QuorumVerdict verdict, String explained, List<Sentence> sentences) {
    Optional<PendingChange> change = PendingChange.of(verdict);
    MemberVerdict blocker = change.flatMap(PendingChange::blocker).orElse(null);
    for (MemberVerdict member : verdict.members()) {
      MemberReport report = view.member(member.nodeId()).orElse(null);
      if (report == null || member.equals(blocker) || member.nodeId().equals(explained)) {
        continue;
      }
      if (member.condition().isAbsent()) {
        Severity severity = verdict.isInOrder(member) ? Severity.INFO : Severity.WARNING;
        sentences.add(new Sentence(severity, Conditions.describe(member), evidence(view, report)));
      } else if (!view.isFresh(report) && member.condition() != MemberCondition.UNKNOWN) {
        sentences.add(
            Sentence.of(
                Severity.INFO,
                format(
                    "%s does not respond to %s, but other members reach it",
                    member.nodeId(), view.seenFrom()),
                request(view, report)));
      }
    }
    change.ifPresent(
        pending ->
            sentences.add(
                blocker == null
                    ? Sentence.of(Severity.INFO, pending.text())
                    : new Sentence(
                        Severity.WARNING,
                        pending.text(),
                        view.member(blocker.nodeId())
                            .map(report -> evidence(view, report))
                            .orElse(List.of()))));
  }

  private static List<Evidence> evidence(ClusterView view, MemberReport absent) {
    List<Evidence> evidence = new ArrayList<>();
    view.claimant()
        .ifPresent(
            leader ->
                view.followers().stream()
                    .filter(follower -> follower.nodeId().equals(absent.nodeId()))
                    .forEach(follower -> evidence.add(Explainer.replication(leader, follower))));
    for (MemberReport reporter : view.fresh()) {
      complaint(reporter, absent.nodeId())
          .ifPresent(text -> evidence.add(Explainer.fact(reporter, Words.plain(text))));
    }
    return evidence.isEmpty() ? List.of(request(view, absent)) : evidence;
  }

  /** Prefers the alarm, because operators can search the reporter's log for its text. */
  private static Optional<String> complaint(MemberReport reporter, String nodeId) {
    return reporter.status().getAlarms().stream()
        .filter(alarm -> RaftAlarm.PEER_UNREACHABLE.equals(alarm.getCode()))
        .filter(alarm -> nodeId.equals(alarm.getPeerId()))
        .map(RaftAlarm::getText)
        .findFirst()
        .or(
            () ->
                reporter.status().getContacts().stream()
                    .filter(contact -> nodeId.equals(contact.getNodeId()))
                    .map(PeerContact::getTrouble)
                    .filter(Objects::nonNull)
                    .findFirst());
  }

  private static Evidence request(ClusterView view, MemberReport member) {
    String error = member.error() == null ? "no response yet" : Words.plain(member.error());
    return new Evidence(view.seenFrom(), 0, error);
  }
}
