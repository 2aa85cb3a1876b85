package io.vertxraft.console.impl.explain;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.NodeState;
import io.vertxraft.PeerContact;
import io.vertxraft.RaftRole;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.Sentence;
import io.vertxraft.console.Sentence.Severity;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Detects one-way partitions from each side's time of last contact.
 *
 * <p>Followers exchange no messages, so a pair is checked only if one side has been leader or
 * candidate for a while; each of its requests should then get a response. Pairs with the collecting
 * member are skipped, because receiving the report proves that both directions work.
 */
final class OneWayLinks {
  private final ClusterView view;
  private final List<Sentence> found = new ArrayList<>();

  private OneWayLinks(ClusterView view) {
    this.view = view;
  }

  static List<Sentence> of(ClusterView view) {
    OneWayLinks links = new OneWayLinks(view);
    List<MemberReport> running =
        view.fresh().stream()
            .filter(member -> member.status().getState() == NodeState.RUNNING)
            .toList();
    for (MemberReport hearer : running) {
      for (MemberReport deaf : running) {
        if (hearer != deaf && links.isJudged(hearer, deaf)) {
          links.judge(hearer, deaf);
        }
      }
    }
    return links.found;
  }

  private boolean isJudged(MemberReport a, MemberReport b) {
    boolean collected = a.nodeId().equals(view.seenFrom()) || b.nodeId().equals(view.seenFrom());
    return !collected && (speaks(a) || speaks(b)) && !isNew(a) && !isNew(b);
  }

  private static boolean speaks(MemberReport member) {
    return member.status().getRole() != RaftRole.FOLLOWER;
  }

  /** After a role change the first responses may still be in flight. */
  private boolean isNew(MemberReport member) {
    return member.status().getRoleSinceMs() <= view.silentAfterMs();
  }

  private void judge(MemberReport hearer, MemberReport deaf) {
    OptionalLong heard = heardAgeMs(hearer, deaf.nodeId());
    OptionalLong notHeard = heardAgeMs(deaf, hearer.nodeId());
    if (heard.isEmpty() || notHeard.isEmpty()) {
      return;
    }
    boolean hears = heard.getAsLong() >= 0 && heard.getAsLong() <= view.silentAfterMs() / 2;
    boolean hearsNot = silenceMs(deaf, notHeard.getAsLong()) > view.silentAfterMs();
    if (hears && hearsNot) {
      found.add(
          Sentence.of(
              Severity.WARNING,
              format(
                  "One-way partition: %s receives from %s, but %s does not receive from %s",
                  hearer.nodeId(), deaf.nodeId(), deaf.nodeId(), hearer.nodeId()),
              fact(hearer, deaf.nodeId(), heard.getAsLong()),
              fact(deaf, hearer.nodeId(), notHeard.getAsLong())));
    }
  }

  /** Without any contact, measures from the member's last role change. */
  private static long silenceMs(MemberReport member, long heardAgeMs) {
    return heardAgeMs < 0 ? member.status().getRoleSinceMs() : heardAgeMs;
  }

  private static OptionalLong heardAgeMs(MemberReport member, String nodeId) {
    return member.status().getContacts().stream()
        .filter(contact -> nodeId.equals(contact.getNodeId()))
        .mapToLong(PeerContact::getHeardAgeMs)
        .findFirst();
  }

  private static Sentence.Evidence fact(MemberReport member, String other, long ageMs) {
    return Explainer.fact(
        member,
        ageMs < 0
            ? "never received from " + other
            : format("received from %s %s ago", other, Words.duration(ageMs)));
  }
}
