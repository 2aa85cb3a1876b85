package io.vertxraft.spi;

import io.vertx.core.Future;
import io.vertxraft.protocol.CommitMark;
import io.vertxraft.protocol.LogEntry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A group storage that forwards every call to another one. Extend it to add delays or checks, and
 * override only the methods that change.
 */
public abstract class DelegatingGroupStorage implements GroupStorage {
  private final GroupStorage delegate;

  /** Wraps {@code delegate}. */
  protected DelegatingGroupStorage(GroupStorage delegate) {
    this.delegate = Objects.requireNonNull(delegate, "delegate");
  }

  @Override
  public RecoveredLog recovered() {
    return delegate.recovered();
  }

  @Override
  public Future<Void> requireVoters(Set<String> voters) {
    return delegate.requireVoters(voters);
  }

  @Override
  public long incarnation() {
    return delegate.incarnation();
  }

  @Override
  public long idleNanos() {
    return delegate.idleNanos();
  }

  @Override
  public long groupIdentity() {
    return delegate.groupIdentity();
  }

  @Override
  public Future<Void> rememberGroup(long identity) {
    return delegate.rememberGroup(identity);
  }

  @Override
  public Map<String, Long> metadata() {
    return delegate.metadata();
  }

  @Override
  public Future<Void> putMetadata(String key, long value) {
    return delegate.putMetadata(key, value);
  }

  @Override
  public CommitMark commitMark() {
    return delegate.commitMark();
  }

  @Override
  public void markCommitted(CommitMark mark) {
    delegate.markCommitted(mark);
  }

  @Override
  public Future<Void> write(StorageWrite write) {
    return delegate.write(write);
  }

  @Override
  public Future<Void> truncatePrefix(long firstIndex) {
    return delegate.truncatePrefix(firstIndex);
  }

  @Override
  public Future<Void> healed() {
    return delegate.healed();
  }

  @Override
  public Future<Void> discardDamaged(String detail) {
    return delegate.discardDamaged(detail);
  }

  @Override
  public SnapshotStorage snapshots() {
    return delegate.snapshots();
  }

  @Override
  public Future<List<LogEntry>> read(long fromIndex, long toIndex, long bytesMax) {
    return delegate.read(fromIndex, toIndex, bytesMax);
  }

  @Override
  public EventStore events() {
    return delegate.events();
  }

  @Override
  public Optional<BootstrapFile> bootstrapFile() {
    return delegate.bootstrapFile();
  }

  @Override
  public Room room() {
    return delegate.room();
  }

  @Override
  public long reserveBytes() {
    return delegate.reserveBytes();
  }

  @Override
  public long volumeBytes() {
    return delegate.volumeBytes();
  }

  @Override
  public void roomHandler(Consumer<Room> handler) {
    delegate.roomHandler(handler);
  }

  @Override
  public void failureHandler(Consumer<Throwable> handler) {
    delegate.failureHandler(handler);
  }

  @Override
  public Future<Void> close() {
    return delegate.close();
  }

  @Override
  public Future<Boolean> purge(long index) {
    return delegate.purge(index);
  }

  @Override
  public Future<Void> scrub() {
    return delegate.scrub();
  }
}
