package io.vertxraft.consensus.format;

import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogHistory;
import java.util.ArrayList;
import java.util.List;

/** Derives the history of a member that sends no lineage. Its terms have no ids. */
public final class EarlierHistories {
  private EarlierHistories() {}

  /** Returns the history of a candidate. */
  public static LogHistory ofCandidate(Lineage lineage, long lastTerm, long lastIndex) {
    return new LogHistory(
        lineage.isEmpty() ? Lineage.of(lastTerm, lastIndex, 0) : lineage, lastIndex, 0);
  }

  /** Returns the history in a reply. An earlier release describes only its committed entries. */
  public static LogHistory of(IntroductionReply reply) {
    if (reply.history().isKnown()) {
      return reply.history();
    }
    long end = reply.commitTerm() == 0 ? 0 : reply.commitIndex();
    List<Lineage.Term> terms = new ArrayList<>();
    Lineage.Term before = new Lineage.Term(0, 0, 0);
    for (var start : reply.terms()) {
      if (start.firstIndex() > before.firstIndex()
          && start.firstIndex() <= end
          && start.term() > before.term()) {
        before = new Lineage.Term(start.term(), start.firstIndex(), 0);
        terms.add(before);
      }
    }
    Lineage lineage = terms.isEmpty() ? Lineage.of(reply.commitTerm(), end, 0) : Lineage.of(terms);
    return new LogHistory(lineage, end, end);
  }

  /** Returns whether the sender is a voter with an intact log. An earlier release does not say. */
  public static boolean counts(IntroductionReply reply) {
    return reply.counts() || !reply.history().isKnown();
  }

  /**
   * Returns whether the sender has obeyed the request's minimum term. An earlier release cannot.
   */
  public static boolean hasReached(IntroductionReply reply, long minTerm) {
    return reply.term() >= minTerm || !reply.history().isKnown();
  }
}
