package io.vertxraft.protocol;

/** A message of the consensus protocol. */
public sealed interface RaftMessage permits Message.Immediate, Message.AfterDurable {
  /** Returns the sender's term; for a pre-vote request, the term that it would campaign in. */
  long term();
}
