package io.vertxraft;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Objects;

/**
 * A state machine that forwards every call to another one. Extend it to add metrics, auditing or
 * checks, and override only the methods that change.
 *
 * <pre>{@code
 * class Counted extends DelegatingStateMachine {
 *   private final Counter commands;
 *
 *   Counted(StateMachine stateMachine, Counter commands) {
 *     super(stateMachine);
 *     this.commands = commands;
 *   }
 *
 *   public Future<List<Buffer>> apply(List<Command> batch) {
 *     commands.increment(batch.size());
 *     return super.apply(batch);
 *   }
 * }
 * }</pre>
 *
 * <p>A wrapper that implements {@link StateMachine} directly and omits a default method, such as
 * {@link #durableAppliedIndex} or {@link #wantsSessionEnds}, silently disables that feature.
 */
public abstract class DelegatingStateMachine implements StateMachine {
  private final StateMachine delegate;

  /** Wraps {@code delegate}. */
  protected DelegatingStateMachine(StateMachine delegate) {
    this.delegate = Objects.requireNonNull(delegate, "delegate");
  }

  final StateMachine delegate() {
    return delegate;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    return delegate.apply(batch);
  }

  @Override
  public Future<Buffer> query(Buffer query) {
    return delegate.query(query);
  }

  @Override
  public Changes changes(Buffer query, long fromIndex, int bytesMax) {
    return delegate.changes(query, fromIndex, bytesMax);
  }

  @Override
  public Future<Long> durableAppliedIndex() {
    return delegate.durableAppliedIndex();
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    return delegate.saveSnapshot(writer);
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return delegate.loadSnapshot(reader);
  }

  @Override
  public boolean wantsSessionEnds() {
    return delegate.wantsSessionEnds();
  }

  @Override
  public long wakeAtMs() {
    return delegate.wakeAtMs();
  }

  @Override
  public int applicationVersion() {
    return delegate.applicationVersion();
  }

  @Override
  public boolean wantsWakeUpAt(int applicationVersion) {
    return delegate.wantsWakeUpAt(applicationVersion);
  }

  @Override
  public int formatVersion() {
    return delegate.formatVersion();
  }

  @Override
  public long replyEncoding(int applicationVersion) {
    return delegate.replyEncoding(applicationVersion);
  }

  @Override
  public CommandValidator commandValidator() {
    return delegate.commandValidator();
  }

  @Override
  public Future<Long> stateChecksum() {
    return delegate.stateChecksum();
  }

  @Override
  public Future<Void> destroy() {
    return delegate.destroy();
  }
}
