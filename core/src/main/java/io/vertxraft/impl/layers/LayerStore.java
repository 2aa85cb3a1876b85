package io.vertxraft.impl.layers;

import io.vertxraft.impl.state.BlockCache;
import java.io.IOException;
import java.util.function.Supplier;

/** The files of one replica, with the cache through which they are read. Thread-safe. */
public final class LayerStore {
  private static final ThreadLocal<Runnable> ON_MISS = new ThreadLocal<>();

  private final StateFiles files;
  private final BlockCache cache;
  private final LayerSizes sizes;
  private volatile ReadFailure failure;
  private volatile boolean isReplaced;

  public LayerStore(StateFiles files, BlockCache cache, LayerSizes sizes) {
    this.files = files;
    this.cache = cache;
    this.sizes = sizes;
  }

  /**
   * Runs a task that must not wait for a disk.
   *
   * @param onMiss runs instead of each read of a file, and must throw
   */
  public static <T> T fromCache(Runnable onMiss, Supplier<T> task) {
    Runnable outer = ON_MISS.get();
    ON_MISS.set(onMiss);
    try {
      return task.get();
    } finally {
      ON_MISS.set(outer);
    }
  }

  public StateFiles files() {
    return files;
  }

  public LayerSizes sizes() {
    return sizes;
  }

  BlockCache cache() {
    return cache;
  }

  /** Returns the store for a state that replaces this one's, whose failures then stay its own. */
  public LayerStore renewed() {
    isReplaced = true;
    return new LayerStore(files, cache, sizes);
  }

  /** Throws if any read has failed, after which no result of this state may be used. */
  public void requireIntact() {
    if (failure != null) {
      throw failure;
    }
  }

  byte[] read(StateFile file, long position, int length) {
    Runnable onMiss = ON_MISS.get();
    if (onMiss != null) {
      onMiss.run();
    }
    byte[] bytes = new byte[length];
    try {
      file.read(position, bytes);
    } catch (IOException e) {
      throw failed(file, e);
    }
    return bytes;
  }

  ReadFailure failed(StateFile file, IOException cause) {
    ReadFailure next = new ReadFailure(cause);
    failure = next;
    if (!isReplaced) {
      files.unreadable(file, cause);
    }
    return next;
  }
}
