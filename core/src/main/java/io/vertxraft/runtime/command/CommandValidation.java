package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandValidator;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.runtime.context.Rejections;
import java.util.List;

/** Runs the state machine's validator on the commands of an unsealed entry. Thread-safe. */
final class CommandValidation {
  /** The result for an entry without commands, or if there is no validator. */
  static final int UNVALIDATED = -1;

  /** The application's validator or codec may quote its input, which may be large. */
  private static final int CAUSE_CHARS_MAX = 1_000;

  private final String nodeId;
  private final CommandValidator validator;

  CommandValidation(String nodeId, CommandValidator validator) {
    this.nodeId = nodeId;
    this.validator = validator;
  }

  /**
   * Returns the application version that the entry's commands need, or {@link #UNVALIDATED}.
   *
   * @throws Rejected if one of them is invalid
   */
  int requiredVersion(byte[] entry) {
    if (validator == CommandValidator.NONE) {
      return UNVALIDATED;
    }
    List<CommandBodies.Part> commands = commandsOf(entry);
    int required = UNVALIDATED;
    for (int i = 0; i < commands.size(); i++) {
      CommandBodies.Part part = commands.get(i);
      Buffer command =
          Buffer.buffer(part.length()).appendBytes(part.bytes(), part.from(), part.length());
      try {
        required = Math.max(required, Math.max(0, validator.validate(command)));
      } catch (Exception | StackOverflowError | OutOfMemoryError e) {
        throw OutOfMemory.in(e) == null
            ? invalid(i, commands.size(), e)
            : Rejections.outOfMemory(nodeId);
      }
    }
    return required;
  }

  private static List<CommandBodies.Part> commandsOf(byte[] entry) {
    EntryType type = EntryCodec.typeOf(entry);
    if (type == EntryType.COMMAND) {
      int from = EntryCodec.HEADER_BYTES;
      return List.of(new CommandBodies.Part(entry, from, entry.length - from));
    }
    Envelope envelope = type == EntryType.ENVELOPE ? Envelope.ofUnsealed(entry) : null;
    return envelope != null && envelope.kind() == Envelope.Kind.COMMAND
        ? CommandBodies.commandsOf(envelope)
        : List.of();
  }

  private Rejected invalid(int position, int count, Throwable cause) {
    String why = cause.toString();
    return new Rejected(
        Rejected.Reason.INVALID_COMMAND,
        format(
            "%s is invalid on %s, so nothing was applied (%s): correct the command, or upgrade all"
                + " members before you send it",
            count == 1 ? "the command" : format("command %d of %d", position + 1, count),
            nodeId,
            why.substring(0, Math.min(why.length(), CAUSE_CHARS_MAX))),
        null);
  }
}
