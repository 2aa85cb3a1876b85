package io.vertxraft.runtime.apply;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.runtime.command.AppliedState;
import io.vertxraft.runtime.command.CopyRecord;

/** Presents an applier and its session table to the write path. Confined to the node's context. */
record AppliedView(Applier applier, SessionOrder order) implements AppliedState {
  @Override
  public long index() {
    return applier.isLoading() ? 0 : applier.appliedIndex();
  }

  @Override
  public long logTimeMs() {
    return applier.sessions().logTimeMs();
  }

  @Override
  public long wakeAtMs() {
    return applier.wakeAtMs();
  }

  @Override
  public long nextExpiryMs() {
    return applier.sessions().nextExpiryMs();
  }

  @Override
  public boolean reportsSessionEnds() {
    return applier.reportsSessionEnds();
  }

  @Override
  public int sessions() {
    return applier.sessions().size();
  }

  @Override
  public long newestSessionId() {
    return applier.sessions().newestId();
  }

  @Override
  public boolean isSettled(long sessionId, long sequence) {
    // A session's id is the index of the entry that opened it, so it is unknown until then.
    return sessionId > 0 && sessionId <= index() && applier.sessions().knows(sessionId, sequence);
  }

  @Override
  public Buffer replyTo(long sessionId, long sequence) {
    return applier.sessions().replyTo(sessionId, sequence);
  }

  @Override
  public boolean hasSlotFor(Envelope command, long index) {
    return !applier.isLoading() && applier.sessions().hasSlotFor(command, index - 1 - index());
  }

  @Override
  public boolean isBetweenBatches() {
    return applier.isBetweenBatches();
  }

  @Override
  public long lastEvaluatedIndex() {
    return applier.sessions().lastEvaluatedIndex();
  }

  @Override
  public boolean isReadOnly() {
    return applier.sessions().isReadOnly();
  }

  @Override
  public CopyRecord copy() {
    return applier.sessions().copy();
  }

  @Override
  public long inheritedUntilMs() {
    return applier.sessions().inheritedUntilMs();
  }

  @Override
  public boolean isDestroyed() {
    return applier.isDestroyed();
  }

  @Override
  public int applicationVersion() {
    return applier.sessions().versions().effective();
  }

  @Override
  public int formatVersion() {
    return applier.sessions().versions().effectiveFormat();
  }

  @Override
  public boolean hasCommands() {
    return applier.hasCommands();
  }

  @Override
  public boolean admitsInOrder(byte[] entry, long term) {
    return order.admits(entry, term, applier.sessions(), index());
  }

  @Override
  public void forgetOrder() {
    order.clear();
  }
}
