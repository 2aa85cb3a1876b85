package io.vertxraft.runtime.apply;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.RaftException;
import io.vertxraft.impl.client.JoinedBuffers;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.ReplicaCheckEntry;
import io.vertxraft.runtime.command.CommandBodies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Passes a batch of committed entries through the session table, and matches the state machine's
 * replies to them. A batch of plain commands incurs no session overhead.
 */
final class CommittedBatch {
  private static final Buffer NO_BYTES = Buffer.buffer(0);

  /** Receives the outcome of each entry, in log order. */
  interface Listener {
    /** Reports that an entry's commands were applied, now or by an earlier attempt. */
    void replied(long index, long term, Buffer reply);

    /** Reports that an entry is committed but has no effect. */
    void refused(long index, long term, RaftException why);
  }

  /**
   * An entry whose outcome is reported.
   *
   * @param index the entry's index
   * @param term the entry's term
   * @param ends the number of notifications that precede its commands
   * @param commands the number of its own commands that the state machine receives
   * @param several whether its replies are joined
   * @param admission the session table's decision, or null for a plain command
   */
  private record Item(
      long index,
      long term,
      int ends,
      int commands,
      boolean several,
      SessionTable.Admission admission) {}

  private final SessionTable sessions;
  private final long stateIndex;
  private final boolean tellsSessionEnds;
  private final IntPredicate wakesAtVersion;
  private final EntrySkips skips;
  private final List<Command> commands;
  private LogEntry last;

  /** Null while every entry is a plain command. */
  private List<Item> items;

  private final List<Long> withoutEffect = new ArrayList<>(0);

  private long bytes;

  /**
   * Creates a batch by admitting the entries to the session table. It ends with a replica check, so
   * that the state at its index can be observed, and before the entry that destroys the group.
   *
   * @param entries contiguous entries, at least one
   * @param stateIndex the last index already included in the state; entries up to it only update
   *     the session table
   * @param tellsSessionEnds whether the state machine is notified of ended sessions
   * @param wakesAtVersion whether the state machine wants a wake-up at an application version
   * @param skips the entries that must not be applied
   * @throws IllegalStateException if this member's state differs or would differ from the group's
   */
  CommittedBatch(
      List<LogEntry> entries,
      SessionTable sessions,
      long stateIndex,
      boolean tellsSessionEnds,
      IntPredicate wakesAtVersion,
      EntrySkips skips) {
    this.wakesAtVersion = wakesAtVersion;
    this.skips = skips;
    this.sessions = sessions;
    this.stateIndex = stateIndex;
    this.tellsSessionEnds = tellsSessionEnds;
    this.commands = new ArrayList<>(entries.size());
    for (LogEntry entry : entries) {
      if (last != null && (ReplicaCheckEntry.is(last) || Envelope.destroys(entry))) {
        break;
      }
      last = entry;
      bytes += entry.encodedBytes();
      if (entry.type() == EntryType.ENVELOPE) {
        admit(entry);
      } else if (entry.type() == EntryType.COMMAND && skips.skips(entry.index())) {
        omit(entry);
      } else if (entry.type() == EntryType.COMMAND && sessions.needsEvaluation()) {
        withoutEffect.add(entry.index());
      } else if (entry.type() == EntryType.COMMAND && entry.index() > stateIndex) {
        add(new Command(entry));
        if (items != null) {
          items.add(new Item(entry.index(), entry.term(), 0, 1, false, null));
        }
      } else if (entry.type() == EntryType.UNKNOWN) {
        throw writtenByNewerVersion(entry, "its type is unknown");
      }
    }
  }

  private void add(Command command) {
    commands.add(
        command
            .withApplicationVersion(sessions.versions().effective())
            .withFormatVersion(sessions.versions().effectiveFormat())
            .withTimeMs(sessions.logTimeMs()));
  }

  /**
   * Returns the failure for an entry of unknown format; ignoring it would make the state diverge.
   */
  private static IllegalStateException writtenByNewerVersion(LogEntry entry, String detail) {
    return new IncompatibleEntryException(
        IncompatibleEntryException.Reason.NEWER_VERSION,
        format(
            "entry %d of term %d was written by a newer version (%s): run that version on this member;"
                + " its log stays as it is",
            entry.index(), entry.term(), detail));
  }

  /** Returns the commands for the state machine. */
  List<Command> commands() {
    return commands;
  }

  long lastIndex() {
    return last.index();
  }

  LogEntry lastEntry() {
    return last;
  }

  long bytes() {
    return bytes;
  }

  /** Returns the indexes of entries whose commands were duplicates, rejected or skipped. */
  List<Long> withoutEffect() {
    return withoutEffect;
  }

  private void admit(LogEntry entry) {
    listPlainOnes();
    Envelope envelope = envelope(entry);
    SessionTable.Admission admission = sessions.admit(entry.index(), envelope);
    boolean skipped = skips.skips(entry.index());
    // If the entry has no new command, a notification is what stopped the state machine.
    boolean skipsEnds = skipped && !admission.fresh();
    if (skipped) {
      if (admission.fresh()) {
        admission.skip(entry.index());
      }
      omit(entry);
    } else if (envelope.kind() == Envelope.Kind.COMMAND && !admission.fresh()) {
      withoutEffect.add(entry.index());
    } else if (envelope.kind() == Envelope.Kind.SKIP) {
      requireOmitted(entry, envelope);
    } else if (envelope.isEvaluated()) {
      sessions.evaluated(entry.index());
    }
    int ends = 0;
    int own = 0;
    if (entry.index() > stateIndex) {
      if (tellsSessionEnds && !skipsEnds) {
        ends = admission.ended().size();
        admission.ended().forEach(id -> add(Command.sessionEnded(entry, id)));
      }
      boolean converts = sessions.versions().convertsAt(entry.index(), wakesAtVersion);
      if ((envelope.wakesUp() || converts) && !skipsEnds) {
        ends++;
        add(Command.wakeUp(entry));
      }
      if (admission.fresh()) {
        List<CommandBodies.Part> parts = CommandBodies.commandsOf(envelope);
        own = parts.size();
        for (CommandBodies.Part part : parts) {
          add(new Command(entry, part.bytes(), part.from(), part.length(), envelope.sessionId()));
        }
      }
    }
    items.add(new Item(entry.index(), entry.term(), ends, own, envelope.several(), admission));
  }

  private void omit(LogEntry entry) {
    skips.omitted(entry.index());
    withoutEffect.add(entry.index());
  }

  /** Fails if the state includes an entry that the other members have skipped. */
  private void requireOmitted(LogEntry decision, Envelope envelope) {
    if (!skips.wasOmitted(envelope.sequence()) && decision.index() > stateIndex) {
      throw appliedAndSkipped(envelope);
    }
  }

  /** Returns the failure of a member that has applied an entry that a decision skips. */
  static IllegalStateException appliedAndSkipped(Envelope decision) {
    return new IncompatibleEntryException(
        IncompatibleEntryException.Reason.SKIPS_APPLIED_COMMAND,
        format(
            "the group has skipped entry %d of term %d, but this member has applied it, so"
                + " its state differs: restart it to skip the entry too; if the state machine has"
                + " its own database, empty that first so that it is rebuilt",
            decision.sequence(), decision.acknowledged()));
  }

  /** Decodes an envelope. The entry is not corrupt, so a decoding error means a newer format. */
  private static Envelope envelope(LogEntry entry) {
    try {
      return Envelope.of(entry);
    } catch (CorruptEntryException e) {
      throw writtenByNewerVersion(entry, e.getMessage());
    }
  }

  /** Starts tracking replies per entry, which becomes necessary with the first envelope. */
  private void listPlainOnes() {
    if (items == null) {
      items = new ArrayList<>();
      for (Command command : commands) {
        items.add(new Item(command.index(), command.term(), 0, 1, false, null));
      }
    }
  }

  /**
   * Settles the entries in the session table, and reports the outcome of each.
   *
   * @param replies one per {@linkplain #commands command}
   */
  void settle(List<Buffer> replies, Listener listener) {
    if (items == null) {
      for (int i = 0; i < commands.size(); i++) {
        Command command = commands.get(i);
        listener.replied(command.index(), command.term(), orEmpty(replies.get(i)));
      }
      return;
    }
    int at = 0;
    for (Item item : items) {
      at += item.ends();
      Buffer reply = replyOf(item, replies, at);
      at += item.commands();
      tell(item, reply, listener);
    }
  }

  private void tell(Item item, Buffer reply, Listener listener) {
    if (item.admission() == null) {
      listener.replied(item.index(), item.term(), reply);
      return;
    }
    Buffer answer = sessions.settle(item.admission(), reply);
    if (item.admission().refusal() != null) {
      listener.refused(item.index(), item.term(), item.admission().refusal());
    } else if (answer != null) {
      listener.replied(item.index(), item.term(), answer);
    }
  }

  private static Buffer replyOf(Item item, List<Buffer> replies, int at) {
    if (item.commands() == 0) {
      return null;
    }
    if (!item.several()) {
      return orEmpty(replies.get(at));
    }
    List<Buffer> own = new ArrayList<>(replies.subList(at, at + item.commands()));
    own.replaceAll(CommittedBatch::orEmpty);
    return JoinedBuffers.of(own);
  }

  /** A state machine may return null for an empty reply. */
  private static Buffer orEmpty(Buffer reply) {
    return reply == null ? NO_BYTES : reply;
  }
}
