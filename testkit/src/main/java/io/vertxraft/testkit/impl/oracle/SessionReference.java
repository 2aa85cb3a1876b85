package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.runtime.command.VersionGate;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A minimal reference model of session deduplication. It decides which committed envelopes take
 * effect, and the members' session tables are checked against it.
 */
final class SessionReference {
  private static final int WINDOW = 1_024;

  /** The expected state of a session. */
  private static final class Session {
    private final long id;
    private final long keptMs;
    private final Set<Long> applied = new TreeSet<>();
    private long seenAtMs;
    private long acknowledged;

    private Session(long id, long keptMs, long seenAtMs) {
      this.id = id;
      this.keptMs = keptMs;
      this.seenAtMs = seenAtMs;
    }

    private long endsAtMs() {
      return seenAtMs + keptMs;
    }
  }

  private final Map<Long, Session> sessions = new TreeMap<>();
  private long nowMs;
  private long lastEvaluatedIndex;

  /** Returns whether the commands of the next committed envelope are applied. */
  boolean takesEffect(LogEntry entry, boolean isSkipped) {
    Envelope envelope = Envelope.of(entry);
    nowMs = Math.max(nowMs, envelope.logTimeMs());
    sessions.values().removeIf(session -> session.endsAtMs() <= nowMs);
    Session session = sessions.get(envelope.sessionId());
    switch (envelope.kind()) {
      case OPEN_SESSION -> open(entry.index(), envelope.terms());
      case CLOSE_SESSION -> sessions.remove(envelope.sessionId());
      case KEEP_ALIVE, COMMAND -> {
        if (session != null) {
          session.seenAtMs = nowMs;
          session.acknowledged = Math.max(session.acknowledged, envelope.acknowledged());
        }
      }
      case APPLICATION_VERSION -> {
        if (!needsEvaluation() && VersionGate.startsEvaluation(envelope)) {
          lastEvaluatedIndex = entry.index();
        }
      }
      case SKIP, READ_ONLY, DESTROY -> {
        // These concern no session.
      }
    }
    boolean takesEffect =
        envelope.kind() == Envelope.Kind.COMMAND
            && (envelope.isEvaluated() ? envelope.base() == lastEvaluatedIndex : !needsEvaluation())
            && (envelope.sessionId() == 0 || takesSlot(session, envelope))
            && !isSkipped;
    if (takesEffect && envelope.isEvaluated()) {
      lastEvaluatedIndex = entry.index();
    }
    return takesEffect;
  }

  /** Returns whether only evaluated commands take effect from now on. */
  boolean needsEvaluation() {
    return lastEvaluatedIndex > 0;
  }

  private static boolean takesSlot(Session session, Envelope envelope) {
    return session != null
        && envelope.sequence() >= session.acknowledged
        && envelope.sequence() < session.acknowledged + WINDOW
        && session.applied.add(envelope.sequence());
  }

  private void open(long id, Envelope.SessionTerms terms) {
    while (sessions.size() >= terms.sessionsMax()) {
      Session first =
          sessions.values().stream()
              .min(
                  Comparator.comparingLong(Session::endsAtMs)
                      .thenComparingLong(session -> session.id))
              .orElseThrow();
      sessions.remove(first.id);
    }
    sessions.put(id, new Session(id, terms.timeoutMs(), nowMs));
  }
}
