package io.vertxraft.console.impl.explain;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftStatus;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.Sentence;
import io.vertxraft.console.Sentence.Evidence;
import io.vertxraft.console.Sentence.Severity;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Findings on commands that state machines cannot apply, one per log entry. */
public final class StuckEntries {
  private StuckEntries() {}

  /** The position of a log entry. */
  public record Place(long index, long term) {
    public static Place of(RaftStatus status) {
      return new Place(status.getStuckIndex(), status.getStuckTerm());
    }
  }

  /** Returns whether the member's state machine has failed at a known entry. */
  public static boolean isStuck(MemberReport member) {
    return member.status() != null && member.status().getStuckIndex() > 0;
  }

  static void add(ClusterView view, List<Sentence> sentences) {
    Map<Place, List<MemberReport>> stuck = new LinkedHashMap<>();
    for (MemberReport member : view.members()) {
      if (isStuck(member)) {
        stuck.computeIfAbsent(Place.of(member.status()), at -> new ArrayList<>()).add(member);
      }
    }
    stuck.forEach((place, members) -> sentences.add(sentence(view, place, members)));
  }

  private static Sentence sentence(ClusterView view, Place place, List<MemberReport> members) {
    List<Evidence> evidence = new ArrayList<>();
    for (MemberReport member : members) {
      evidence.add(
          Explainer.fact(member, Words.plain(String.valueOf(member.status().getFailure()))));
    }
    List<String> ahead =
        view.fresh().stream()
            .filter(member -> member.status().getAppliedIndex() >= place.index())
            .map(MemberReport::nodeId)
            .toList();
    if (!ahead.isEmpty()) {
      return new Sentence(
          Severity.CRITICAL,
          format(
              "%s cannot apply the command at log index %d (term %d), which %s applied, so it cannot be"
                  + " skipped: restart %1$s with an application version that can decode and apply it",
              Words.list(members.stream().map(MemberReport::nodeId).toList()),
              place.index(),
              place.term(),
              Words.list(ahead)),
          evidence);
    }
    return new Sentence(
        Severity.CRITICAL,
        format(
            "%s cannot apply the command at log index %d (term %d, %s): inspect it with"
                + " 'raftctl log --from %2$d -n 1', then fix the state machine, or make all"
                + " members skip it with 'raftctl log skip --index %2$d --term %3$d'; restart"
                + " the failed members afterwards",
            Words.list(members.stream().map(MemberReport::nodeId).toList()),
            place.index(),
            place.term(),
            Words.bytes(members.get(0).status().getStuckBytes())),
        evidence);
  }
}
