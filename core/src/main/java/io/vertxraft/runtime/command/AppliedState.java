package io.vertxraft.runtime.command;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.Envelope;

/** The applied state, as far as the leader's decisions depend on it. */
public interface AppliedState {
  /** Returns the applied index, or 0 while a snapshot is being loaded. */
  long index();

  /** Returns the newest log time in the applied entries. */
  long logTimeMs();

  /** Returns the log time of the state machine's next wake-up, or {@link Long#MAX_VALUE}. */
  long wakeAtMs();

  /** Returns the log time at which the next session expires, or {@link Long#MAX_VALUE}. */
  long nextExpiryMs();

  /** Returns whether the state machine is notified when a session ends. */
  boolean reportsSessionEnds();

  /** Returns the number of sessions. */
  int sessions();

  /** Returns the highest id of a session, or 0. */
  long newestSessionId();

  /** Returns whether appending a session's command cannot apply it, because its fate is settled. */
  boolean isSettled(long sessionId, long sequence);

  /** Returns a copy of the reply to an applied command, or null if none is cached. */
  Buffer replyTo(long sessionId, long sequence);

  /** Returns whether the session table will have a slot for a command at the given log index. */
  boolean hasSlotFor(Envelope command, long index);

  /** Returns whether the state machine has finished everything that it was given. */
  boolean isBetweenBatches();

  /** Returns the index of the last evaluated entry that took effect, or 0. */
  long lastEvaluatedIndex();

  /** Returns whether the group is in read-only mode. */
  boolean isReadOnly();

  /** Returns the last entry that has recorded the group as a copy. */
  CopyRecord copy();

  /** Returns the log time by which a copy's inherited, unrenewed sessions expire, or 0. */
  long inheritedUntilMs();

  /** Returns whether the entry that destroys the group has been reached. */
  boolean isDestroyed();

  /** Returns the effective application version. */
  int applicationVersion();

  /** Returns the effective format version. */
  int formatVersion();

  /** Returns whether the state machine has received a command, or has started with a state. */
  boolean hasCommands();

  /**
   * Returns whether a session's envelope follows its predecessor, which is applied or was admitted
   * in this term. If so, the caller must append it.
   */
  boolean admitsInOrder(byte[] entry, long term);

  /** Forgets the admitted envelopes, some of which have turned out to have no effect. */
  void forgetOrder();
}
