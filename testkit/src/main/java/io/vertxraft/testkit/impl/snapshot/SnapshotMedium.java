package io.vertxraft.testkit.impl.snapshot;

import io.vertx.core.Future;
import io.vertxraft.spi.StorageException;
import java.util.function.Supplier;

/** The device behind {@link ShelvedSnapshots}. It decides the latency and failure of each step. */
public interface SnapshotMedium {
  /** The kinds of operation on the medium. */
  enum Step {
    /** A draft is started, and the leftovers of earlier drafts are examined. */
    BEGIN,
    /** Bytes are written to a file. */
    APPEND,
    /** All files of a draft are synced. */
    SYNC_FILES,
    /** The manifest is written and synced. */
    SYNC_MANIFEST,
    /** The draft gets the name of a snapshot. */
    RENAME,
    /** The directory that holds the name is synced. */
    SYNC_DIRECTORY,
    /** Every byte of a snapshot is read and compared with its manifest. */
    VERIFY,
    /** Bytes are read from a file. */
    READ,
    /** A draft or a snapshot is removed. */
    REMOVE;

    /** Returns whether the step writes to the medium. */
    public boolean writes() {
      return this == APPEND || isSync() || this == RENAME;
    }

    /** Returns whether it makes something durable. */
    public boolean isSync() {
      return this == SYNC_FILES || this == SYNC_MANIFEST || this == SYNC_DIRECTORY;
    }
  }

  /**
   * The change that a step makes.
   *
   * @param <T> what it gives
   */
  @FunctionalInterface
  interface Work<T> {
    /**
     * Makes the whole change.
     *
     * @throws StorageException if the stored data is corrupt
     */
    T all();

    /** Makes the first {@code bytes} of the change; by default none. */
    default void part(long bytes) {}

    /** Makes the change in a way that looks durable and is not; by default as {@link #all}. */
    default T seemingly() {
      return all();
    }
  }

  /**
   * Executes a call, and completes its future on the caller's context.
   *
   * @param operation runs immediately and may complete later
   */
  <T> Future<T> call(Supplier<Future<T>> operation);

  /**
   * Carries out a step of a call.
   *
   * @param step what kind of step
   * @param bytes how many bytes it moves
   * @param work what changes when it is done
   * @return completes at the end of the step; fails with what {@code work} throws, or with a fault
   *     of the medium
   */
  <T> Future<T> carryOut(Step step, long bytes, Work<T> work);

  /** Returns why all calls are rejected, or null. */
  StorageException refusal();

  /** Returns whether a rename survives although its fsync has failed. */
  boolean keepsUnsure();

  /** A draft of a received snapshot begins with bytes that were there already. */
  default void resumed(long bytes) {}
}
