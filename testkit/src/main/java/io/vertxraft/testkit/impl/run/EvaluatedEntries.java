package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.testkit.impl.oracle.CommitLedger;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.SimReply;
import io.vertxraft.testkit.impl.sim.WorldMark;
import java.util.List;

/** Checks the part of I35 that concerns replies, and counts the kinds of evaluated entries. */
final class EvaluatedEntries {
  private final CommitLedger ledger;
  private final SimLoop loop;
  private long countedUpTo;
  private boolean hasUnevaluated;

  EvaluatedEntries(CommitLedger ledger, SimLoop loop) {
    this.ledger = ledger;
    this.loop = loop;
  }

  /** Requires that a reply, also a refusal, is that of a committed entry that has taken effect. */
  void replied(long commandHash, SimReply reply) {
    long index = reply.index();
    if (index < 1 || !ledger.isCommand(index) || !hasReply(index, commandHash, reply)) {
      loop.fail(
          "I35",
          format("a client received %s, which no committed entry with an effect holds", reply),
          null);
    }
  }

  private boolean hasReply(long index, long commandHash, SimReply reply) {
    List<SimEffects> all = SimEffects.in(ledger.entryAt(index));
    return all.isEmpty()
        || all.stream()
            .anyMatch(
                each -> each.commandHash() == commandHash && each.replyAt(index).equals(reply));
  }

  /** Counts the entries that were committed since the last call. */
  void count() {
    while (countedUpTo < ledger.lastIndex()) {
      countedUpTo = ledger.next(countedUpTo);
      LogEntry entry = ledger.entryAt(countedUpTo);
      List<SimEffects> all = SimEffects.in(entry);
      if (all.isEmpty()) {
        hasUnevaluated |= ledger.isCommand(countedUpTo);
        if (entry.type() == EntryType.ENVELOPE && Envelope.of(entry).isEvaluated()) {
          loop.reached(WorldMark.VOID_ENTRY_COMMITTED);
        }
      } else if (ledger.isCommand(countedUpTo)) {
        countEffective(all);
      } else if (Envelope.of(entry).sessionId() == 0) {
        // Without a session, only its base can be the reason.
        loop.reached(WorldMark.STALE_ENTRY_COMMITTED);
      }
    }
  }

  private void countEffective(List<SimEffects> all) {
    if (hasUnevaluated) {
      loop.reached(WorldMark.EVALUATED_AFTER_SWITCH);
    }
    if (all.size() > 1) {
      loop.reached(WorldMark.SEVERAL_EVALUATED);
    } else if (all.get(0).kind() == SimEffects.Kind.REFUSAL) {
      loop.reached(WorldMark.REFUSAL_COMMITTED);
    } else if (all.get(0).kind() == SimEffects.Kind.TIMER) {
      loop.reached(WorldMark.TIMER_EVALUATED);
    }
  }
}
