package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.StateIndex;
import io.vertxraft.impl.logging.Logs;
import java.util.HashSet;
import java.util.Set;

/**
 * Reports the refusal of a timer if that ends a chain, such as a backfill. Nobody receives a
 * timer's refusal, and most are intended, so it is reported only for a write that has scheduled
 * itself, or if a unique index has refused a row. Confined to the state machine's context, except
 * for {@link #text}.
 */
final class EndedChains {
  private static final System.Logger LOG = Logs.of(EndedChains.class);

  private final Set<String> chained = new HashSet<>();
  private String endedTag;
  private volatile String text;

  /** Notes a write or timer that has succeeded, which withdraws the report on it. */
  void ran(String tag, boolean hasScheduledItself) {
    if (hasScheduledItself) {
      chained.add(tag);
    }
    if (tag.equals(endedTag)) {
      endedTag = null;
      text = null;
    }
  }

  void refused(String tag, CommandRefusedException refusal) {
    boolean endsChain = chained.contains(tag) || StateIndex.DUPLICATE.equals(refusal.kind());
    if (endsChain && !tag.equals(endedTag)) {
      endedTag = tag;
      // The message of the refusal may quote a row.
      text =
          format(
              "the timer of write '%s' was refused with %s, and does not run again: remove the"
                  + " cause, and apply that write again if its work is unfinished",
              tag, refusal.kind());
      LOG.log(System.Logger.Level.WARNING, text);
    }
  }

  /** Returns the latest report, or null. */
  String text() {
    return text;
  }
}
