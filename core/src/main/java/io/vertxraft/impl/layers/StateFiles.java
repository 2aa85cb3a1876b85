package io.vertxraft.impl.layers;

import io.vertx.core.Future;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import java.io.Closeable;
import java.io.IOException;

/**
 * The working files of one replica's state. They are not durable: a start discards them, and gets
 * them back from a snapshot and the log. Methods that return a future are called on the state
 * machine's context, where that future completes. The others are thread-safe.
 */
public interface StateFiles {
  /** A file that is being written by one thread. Its methods block. */
  interface Output extends Closeable {
    void write(byte[] bytes, int from, int length) throws IOException;

    /** Ends the file, which may not have reached the disk yet. */
    StateFile finish() throws IOException;

    /** Deletes the file unless it is finished. */
    @Override
    void close();
  }

  /** Begins a file. Blocks. */
  Output create() throws IOException;

  /**
   * Adds a file to a snapshot, without a copy if the storage can share it. The caller keeps the
   * file until the future completes.
   */
  Future<Void> save(StateFile file, SnapshotWriter writer, String name);

  /** Returns a new working file with the content of a file of a snapshot, which it outlives. */
  Future<StateFile> load(SnapshotReader reader, String name);

  /**
   * Reports that a file could not be written.
   *
   * @return completes when a further attempt is due, for example because space has been freed;
   *     fails if the member ends instead
   */
  Future<Void> whenWritable(IOException cause);

  /**
   * Reports that a file is corrupt or unreadable, which ends this replica's state. The member uses
   * no further result, and loads another member's snapshot into the same state machine, or stops.
   */
  void unreadable(StateFile file, IOException cause);
}
