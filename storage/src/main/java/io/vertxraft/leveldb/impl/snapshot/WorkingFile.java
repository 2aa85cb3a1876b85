package io.vertxraft.leveldb.impl.snapshot;

import io.vertx.core.Context;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A complete file in the {@link WorkingDirectory}. Thread-safe. */
final class WorkingFile implements StateFile {
  private static final long SHORTAGE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final GroupFiles owner;
  private final Path path;
  private final long bytes;
  private final String sha256;

  /** Whether it is durable, has been read back, and is linked to a draft or snapshot. */
  private volatile boolean isShared;

  private volatile boolean isDeleted;

  WorkingFile(GroupFiles owner, Path path, long bytes, String sha256) {
    this.owner = owner;
    this.path = path;
    this.bytes = bytes;
    this.sha256 = sha256;
  }

  /** Syncs the file through a link, and reports it if that leaves it corrupt. */
  void sync(Path link) throws IOException {
    try {
      owner.sync(this, link);
    } catch (StorageException e) {
      owner.report(this, e);
      throw e;
    }
  }

  Path path() {
    return path;
  }

  @Override
  public long bytes() {
    return bytes;
  }

  @Override
  public String sha256() {
    return sha256;
  }

  SnapshotFile describe(String name) {
    return new SnapshotFile(name, bytes, sha256);
  }

  boolean isShared() {
    return isShared;
  }

  void share() {
    isShared = true;
  }

  boolean isDeleted() {
    return isDeleted;
  }

  /**
   * A failure ends the replica's state. So this outlasts an interrupt, which it leaves to the
   * caller, and waits while the process has no free descriptor.
   */
  @Override
  public void read(long position, byte[] target) throws IOException {
    assert !Context.isOnEventLoopThread() : "a working file is read on an event loop";
    boolean interrupted = false;
    try {
      do {
        interrupted |= Thread.interrupted();
      } while (!tryRead(position, target));
    } finally {
      if (isDeleted) {
        // This read may have opened the file just before its deletion.
        owner.directory().close(path);
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private boolean tryRead(long position, byte[] target) throws IOException {
    if (isDeleted) {
      throw new NoSuchFileException(path.toString(), null, "it has been deleted");
    }
    try {
      return owner.directory().read(path, position, target);
    } catch (IOException e) {
      if (!ShortageException.isFileLimit(e)) {
        throw e;
      }
      owner.directory().closeAll();
      LockSupport.parkNanos(SHORTAGE_PAUSE_NANOS);
      return false;
    }
  }

  @Override
  public void delete() {
    isDeleted = true;
    owner.remove(this);
  }
}
