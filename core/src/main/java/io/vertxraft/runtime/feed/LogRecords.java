package io.vertxraft.runtime.feed;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.LogRecord;
import io.vertxraft.LogRecord.Kind;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.runtime.command.CommandBodies;
import java.util.ArrayList;
import java.util.List;

/** Converts log entries to API records. Thread-safe; takes time proportional to their size. */
public final class LogRecords {
  private LogRecords() {}

  public static List<LogRecord> of(List<LogEntry> entries) {
    return entries.stream().map(LogRecords::of).toList();
  }

  private static LogRecord of(LogEntry entry) {
    return switch (entry.type()) {
      case NO_OP -> plain(entry, Kind.NO_OP, List.of());
      case CONFIGURATION -> plain(entry, Kind.CONFIGURATION, List.of());
      case COMMAND ->
          plain(
              entry,
              Kind.COMMAND,
              List.of(
                  Buffer.buffer()
                      .appendBytes(entry.encoded(), entry.payloadOffset(), entry.payloadBytes())));
      case ENVELOPE -> enveloped(entry, Envelope.of(entry));
      case UNKNOWN -> plain(entry, Kind.UNKNOWN, List.of());
    };
  }

  private static LogRecord plain(LogEntry entry, Kind kind, List<Buffer> commands) {
    return new LogRecord(entry.index(), entry.term(), kind, entry.encodedBytes(), 0, commands);
  }

  private static LogRecord enveloped(LogEntry entry, Envelope envelope) {
    List<Buffer> commands = new ArrayList<>();
    boolean command = envelope.kind() == Envelope.Kind.COMMAND;
    if (command) {
      for (CommandBodies.Part part : CommandBodies.commandsOf(envelope)) {
        commands.add(Buffer.buffer().appendBytes(part.bytes(), part.from(), part.length()));
      }
    }
    Kind kind =
        switch (envelope.kind()) {
          case COMMAND -> Kind.COMMAND;
          case SKIP -> Kind.SKIP;
          case APPLICATION_VERSION -> Kind.APPLICATION_VERSION;
          case READ_ONLY -> Kind.READ_ONLY;
          case DESTROY -> Kind.DESTROY;
          case OPEN_SESSION, KEEP_ALIVE, CLOSE_SESSION ->
              envelope.isTick() ? Kind.TICK : Kind.SESSION;
        };
    return new LogRecord(
        entry.index(), entry.term(), kind, entry.encodedBytes(), envelope.sessionId(), commands);
  }
}
