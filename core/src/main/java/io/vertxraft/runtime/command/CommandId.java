package io.vertxraft.runtime.command;

import io.vertxraft.protocol.Envelope;

/** Identifies a session's command in all its attempts. */
record CommandId(long sessionId, long sequence) {
  /** Returns the id of a command, or null if it has no session. */
  static CommandId of(Envelope command) {
    return command.sessionId() == 0 ? null : new CommandId(command.sessionId(), command.sequence());
  }
}
