package io.vertxraft.leveldb.impl.snapshot;

import io.vertxraft.spi.SnapshotManifest;
import java.io.IOException;

/**
 * Counts one pass over the files of a snapshot, in a directory or an archive. The offline calls all
 * block, so a tool listens to the passes of its own thread.
 */
public final class ReadProgress {
  /** Receives the progress after each chunk. */
  public interface Listener {
    void read(SnapshotManifest snapshot, long bytesDone, long bytesTotal);
  }

  /** A call that may read snapshots. */
  public interface Task<T> {
    T run() throws IOException;
  }

  private static final ThreadLocal<Listener> LISTENER = new ThreadLocal<>();

  private final SnapshotManifest snapshot;
  private final long bytesTotal;
  private long bytesDone;

  /** Begins a pass. */
  public ReadProgress(SnapshotManifest snapshot) {
    this.snapshot = snapshot;
    this.bytesTotal = snapshot.bytes();
  }

  /** Runs a task, and reports its passes. Calls do not nest. */
  public static <T> T during(Listener listener, Task<T> task) throws IOException {
    LISTENER.set(listener);
    try {
      return task.run();
    } finally {
      LISTENER.remove();
    }
  }

  /** Counts a chunk. */
  public void add(int bytes) {
    bytesDone += bytes;
    Listener listener = LISTENER.get();
    if (listener != null) {
      listener.read(snapshot, bytesDone, bytesTotal);
    }
  }
}
