package io.vertxraft.runtime.apply;

import io.vertxraft.protocol.Envelope;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * Preserves the order of a session's ordered commands: a leader appends a command only if its
 * predecessor is in the log. The leader knows the commands that it has appended in its term and
 * those that are applied. A new leader therefore rejects some commands until it has applied the
 * entries of earlier terms, and the client retries them. Confined to the node's context.
 */
public final class SessionOrder {
  /** The number of sessions tracked; an evicted session's commands count only once applied. */
  private static final int SESSIONS_MAX = 10_000;

  private final Map<Long, TreeSet<Long>> appended =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, TreeSet<Long>> eldest) {
          return size() > SESSIONS_MAX;
        }
      };

  private long term;

  /** Forgets the appended commands, some of which have turned out to have no effect. */
  public void clear() {
    appended.clear();
  }

  /**
   * Returns whether an entry may be appended now. If so, the caller must append it.
   *
   * @param entry an envelope that the leader has not stamped yet
   * @param leaderTerm the term in which this member is the leader
   * @param sessions the session table as of {@code appliedIndex}
   */
  public boolean admits(byte[] entry, long leaderTerm, SessionTable sessions, long appliedIndex) {
    long after = Envelope.followed(entry);
    if (after == 0) {
      return true;
    }
    if (leaderTerm != term) {
      term = leaderTerm;
      appended.clear();
    }
    Envelope envelope = Envelope.ofUnsealed(entry);
    long session = envelope.sessionId();
    TreeSet<Long> known = appended.computeIfAbsent(session, id -> new TreeSet<>());
    // A session's id is the index of the entry that opened it, so it is unknown until then.
    boolean applied = session <= appliedIndex && sessions.knows(session, after);
    if (after != envelope.sequence() && !known.contains(after) && !applied) {
      return false;
    }
    known.headSet(envelope.acknowledged()).clear();
    known.add(envelope.sequence());
    return true;
  }
}
