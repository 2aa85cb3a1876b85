package io.vertxraft.runtime.apply;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.CodecException;
import io.vertxraft.Command;
import io.vertxraft.CommandFailedException;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.state.ConvertingState;
import io.vertxraft.impl.state.Thrown;
import io.vertxraft.runtime.context.StateMachineFailures;
import java.util.List;

/**
 * The entry at which the state machine has failed.
 *
 * @param index the entry's index, or 0 if the failure cannot be attributed to one entry
 * @param term the entry's term
 * @param bytes the size of the command
 * @param detail the location, cause and remedy, for operators
 */
public record StuckEntry(long index, long term, long bytes, String detail) {
  /** Identifies the command that failed in a non-empty batch. */
  static StuckEntry in(List<Command> batch, Throwable cause, String groupId) {
    if (cause instanceof ConvertingState.ConversionFailure) {
      return new StuckEntry(0, 0, 0, format("group '%s': %s", groupId, cause.getMessage()));
    }
    Command first = batch.get(0);
    Command last = batch.get(batch.size() - 1);
    OutOfMemoryError exhausted = OutOfMemory.in(cause);
    if (exhausted != null) {
      // No entry is named, because the command is not at fault and must not be skipped.
      return new StuckEntry(
          0,
          0,
          0,
          format(
              "the process ran out of memory (%s) while the state machine of group '%s' applied log"
                  + " index %d to %d: restart this member with more memory (-Xmx)",
              exhausted.getMessage(), groupId, first.index(), last.index()));
    }
    Command command = first.index() == last.index() ? first : null;
    Throwable why = cause;
    if (cause instanceof CommandFailedException failed) {
      command = failed.command();
      why = failed.getCause() == null ? cause : failed.getCause();
    }
    String reason = StateMachineFailures.isPublic(why) ? why.getMessage() : Thrown.name(why);
    if (why instanceof CommandRefusedException) {
      reason +=
          " (to refuse one command of a batch, return CommandRefusedException.toReply as"
              + " its reply)";
    }
    if (command == null) {
      return new StuckEntry(
          0,
          0,
          0,
          format(
              "the state machine of group '%s' has failed at one of the %d commands at log"
                  + " index %d to %d: %s; to identify the command, throw CommandFailedException, or"
                  + " start this member with applyEntriesMax = 1",
              groupId, batch.size(), first.index(), last.index(), reason));
    }
    if (why instanceof CodecException) {
      return new StuckEntry(
          command.index(),
          command.term(),
          command.payloadBytes(),
          format(
              "the state machine of group '%s' has stopped at the command at log index %d (term %d, %d"
                  + " bytes), which other members may have applied: %s; restart this member with an"
                  + " application version that can decode the command",
              groupId, command.index(), command.term(), command.payloadBytes(), reason));
    }
    return new StuckEntry(
        command.index(),
        command.term(),
        command.payloadBytes(),
        format(
            "the state machine of group '%s' has failed at the command at log index %d (term"
                + " %d, %d bytes): %s; fix the state machine and restart this member, or have all"
                + " members skip the command: raftctl log skip, or RaftNode.skipEntry(%2$d, %3$d)",
            groupId, command.index(), command.term(), command.payloadBytes(), reason));
  }
}
