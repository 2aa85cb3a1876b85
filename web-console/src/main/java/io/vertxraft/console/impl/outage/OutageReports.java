package io.vertxraft.console.impl.outage;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Derives outage reports from the events of a group's members. It is a pure function: the same
 * events produce the same reports.
 *
 * <pre>{@code
 * node.history().onSuccess(
 *     events ->
 *         OutageReports.of(events, memberIds, node.nodeId(), System.currentTimeMillis())
 *             .forEach(outage -> System.out.println(outage.text())));
 * }</pre>
 */
public final class OutageReports {
  private OutageReports() {}

  /**
   * Returns the outages, newest first.
   *
   * @param events the events of all members, in any order; see {@link
   *     io.vertxraft.RaftNode#history()}
   * @param members the ids of the voters; used only for periods whose events do not record them
   * @param reader the member whose clock the reports use; null for any
   * @param nowMs the current time by that clock
   */
  public static List<Outage> of(
      Collection<RaftEvent> events, Collection<String> members, String reader, long nowMs) {
    return of(events, members, reader, nowMs, false);
  }

  /**
   * Returns the outages for a reader that knows whether there is a leader. Events alone may not
   * show this, because failed members report nothing.
   *
   * @param leaderless whether the reader currently knows of no leader
   */
  public static List<Outage> of(
      Collection<RaftEvent> events,
      Collection<String> members,
      String reader,
      long nowMs,
      boolean leaderless) {
    return of(events, members, reader, nowMs, leaderless, null);
  }

  /**
   * Returns the outages for a reader that also knows which members are unavailable now, so that the
   * report of an ongoing outage can name them at once.
   *
   * @param absent the ids of those members, or null to infer them from the events
   */
  public static List<Outage> of(
      Collection<RaftEvent> events,
      Collection<String> members,
      String reader,
      long nowMs,
      boolean leaderless,
      Collection<String> absent) {
    List<RaftEvent> told =
        events.stream()
            .filter(event -> event.getNodeId() != null && event.getType() != null)
            .toList();
    Evidence evidence =
        new Evidence(MemberClocks.inOrder(told, reader), List.copyOf(members), nowMs, absent);
    List<Outage> outages = new ArrayList<>(LeaderGaps.of(evidence, leaderless));
    outages.addAll(SlowTimes.of(evidence, outages));
    outages.sort(Comparator.comparingLong(Outage::fromMs));
    List<Outage> counted = new ArrayList<>();
    for (int i = outages.size() - 1; i >= 0; i--) {
      counted.add(withRepetitions(outages.get(i), outages.subList(0, i)));
    }
    return counted;
  }

  /**
   * Adds the number of earlier outages with the same cause, which points to a recurring problem.
   */
  private static Outage withRepetitions(Outage outage, List<Outage> earlier) {
    List<Outage> same =
        earlier.stream()
            .filter(other -> other.kind() == outage.kind() && other.cause() == outage.cause())
            .filter(other -> outage.culprit() != null)
            .filter(other -> Objects.equals(other.culprit(), outage.culprit()))
            .toList();
    if (same.isEmpty()) {
      return outage;
    }
    Outage first = same.get(0);
    String text =
        format(
            "This has happened %s in %s",
            Phrases.times(same.size() + 1), Phrases.duration(outage.fromMs() - first.fromMs()));
    List<OutageSentence> sentences = new ArrayList<>(outage.sentences());
    sentences.add(new OutageSentence(text, first.fromMs(), outage.culprit()));
    return new Outage(
        outage.kind(),
        outage.fromMs(),
        outage.toMs(),
        outage.cause(),
        outage.culprit(),
        outage.leaderId(),
        outage.newLeaderId(),
        outage.term(),
        outage.commands(),
        sentences,
        outage.events(),
        outage.down());
  }
}
