package io.vertxraft.console.impl.outage;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.impl.event.EventCodes;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A pause, as the member has recorded it afterwards: in its own event, or with the loss of a
 * leader.
 *
 * @param ms the time in which the member did not run, which is shorter than the period if several
 *     pauses were recorded together
 */
record Pause(long fromMs, long toMs, long ms, RaftEvent event) {
  /** A member reads the messages that have arrived during a pause within this time after it. */
  private static final long RESUME_MS = 1_000;

  /** A pause is measured from the first timer that it delays. */
  private static final long ONSET_MS = 1_000;

  /** Returns the pause that explains a member's silence, which a brief one does not. */
  static Optional<Pause> explaining(Evidence evidence, String member, Silence silence) {
    return endingAfter(evidence, member, silence.sinceMs())
        .filter(pause -> pause.fromMs <= silence.sinceMs() + ONSET_MS)
        .filter(pause -> pause.fromMs < silence.untilMs() && pause.ms >= silence.noticeMs() / 2)
        .max(Comparator.comparing(Pause::hasReason).thenComparingLong(Pause::ms));
  }

  /** Returns when the reporter of a loss was last in contact with its leader. */
  static long heardMs(Evidence evidence, RaftEvent loss) {
    long readMs = loss.getTimeMs() - loss.getDurationMs();
    // Messages that it read after a long pause may be as old as the pause.
    return endingAfter(evidence, loss.getNodeId(), readMs - RESUME_MS)
        .filter(Pause::isLong)
        .mapToLong(Pause::fromMs)
        .reduce(readMs, Math::min);
  }

  private static Stream<Pause> endingAfter(Evidence evidence, String member, long timeMs) {
    return evidence.by(member, timeMs, Long.MAX_VALUE).stream()
        .flatMap(Pause::of)
        .filter(pause -> pause.toMs >= timeMs);
  }

  private static Stream<Pause> of(RaftEvent event) {
    long atMs = event.getTimeMs();
    if (event.getType() == RaftEventType.PAUSED) {
      return Stream.of(new Pause(Phrases.pausedFromMs(event), atMs, event.getDurationMs(), event));
    }
    long ms = Phrases.number(event, EventCodes.PAUSED_MS);
    long toMs = atMs - Phrases.number(event, EventCodes.PAUSE_AGE_MS);
    return ms == 0 ? Stream.empty() : Stream.of(new Pause(toMs - ms, toMs, ms, event));
  }

  /** Returns whether this is one pause, and long enough to hide the leader from the member. */
  boolean isLong() {
    return toMs - fromMs == ms && ms >= RESUME_MS;
  }

  private boolean hasReason() {
    return event.getType() == RaftEventType.PAUSED;
  }

  /** Returns the description, to follow the member's name. */
  String text() {
    return "paused for "
        + Phrases.duration(ms)
        + (hasReason() ? Phrases.because(Phrases.reason(event)) : "");
  }
}
