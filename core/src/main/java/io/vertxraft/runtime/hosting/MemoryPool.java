package io.vertxraft.runtime.hosting;

import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Divides a host's memory among the pending commands and log caches of its replicas. Thread-safe.
 *
 * <p>Each user holds a grant with some headroom and takes the lock only to raise it, so a steady
 * load touches nothing shared. Unused grants are taken back when memory is short.
 *
 * <p>Commands take precedence, and caches get the rest. A group's commands may use four times the
 * memory that then remains free. The largest consumers are therefore refused first, while memory is
 * still left for small ones.
 */
public final class MemoryPool {
  private static final int SHARE_OF_FREE = 4;
  private static final long HEADROOM_MIN = 1024;
  private static final long HEADROOM_MAX = 256 * 1024;

  /** A smaller cache is emptied instead of halved. */
  private static final long CACHE_MIN = 16 * 1024;

  /** How long a refusal, or a search for unused grants, stays valid. */
  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private record Refusal(long bytes, long at) {}

  /** The pending commands of one replica. */
  public final class Commands {
    private final LongSupplier used;
    private volatile long grant;
    private volatile Refusal refusal;

    private Commands(LongSupplier used) {
      this.used = used;
    }

    /**
     * Returns whether the pending commands may grow by one.
     *
     * @param bytes their size with the new command, which {@code used} already includes
     */
    public boolean admits(long bytes, int commandBytes, RaftScheduler clock) {
      if (bytes <= grant) {
        return true;
      }
      long now = clock.nanoTime();
      Refusal last = refusal;
      if (last == null || bytes < last.bytes || now - last.at >= RECHECK_NANOS) {
        if (raise(this, bytes, bytes == commandBytes, now)) {
          return true;
        }
        refusal = new Refusal(bytes, now);
      }
      overloads.increment();
      return false;
    }

    /** Returns the grant of a replica that has stopped. */
    public void close() {
      synchronized (MemoryPool.this) {
        set(this, 0);
      }
    }
  }

  /** The log cache of one replica. */
  public final class Cache {
    private final Runnable shrink;
    private volatile long grant;

    private Cache(Runnable shrink) {
      this.shrink = shrink;
    }

    /** Returns the bytes that the cache may hold. */
    public long grant() {
      return grant;
    }

    /** Asks for {@code bytes}, and returns the grant, which may be smaller. */
    public long request(long bytes, long now) {
      raise(this, bytes, now);
      return grant;
    }

    /** Returns the grant of a replica that has stopped. */
    public void close() {
      synchronized (MemoryPool.this) {
        set(this, 0);
      }
    }
  }

  private final long bytesMax;
  private final LongAdder overloads = new LongAdder();
  private final Set<Commands> commands = new LinkedHashSet<>();

  /** The caches with a grant, least recently changed first. */
  private final Set<Cache> caches = new LinkedHashSet<>();

  private long commandGrants;
  private long cacheGrants;
  private boolean hasReclaimed;
  private long reclaimedAt;

  MemoryPool(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Opens an account for pending commands; {@code used} is read on any thread. */
  public Commands commands(LongSupplier used) {
    return new Commands(used);
  }

  /**
   * Opens an account for a cache.
   *
   * @param shrink is called on any thread when the grant was lowered, and must only queue a task
   */
  public Cache cache(Runnable shrink) {
    return new Cache(shrink);
  }

  private synchronized boolean raise(Commands account, long bytes, boolean isFirst, long now) {
    if (!fits(account, bytes, isFirst) || free() < bytes - account.grant) {
      reclaim(now);
    }
    if (!fits(account, bytes, isFirst)) {
      return false;
    }
    long left = Math.max(0, bytesMax - (commandGrants - account.grant) - bytes);
    set(account, Math.max(account.grant, bytes + Math.min(headroom(bytes), left / 64)));
    shrinkCaches();
    return true;
  }

  /**
   * A group's only command needs no margin, and may exceed the limit if it is the host's only one.
   */
  private boolean fits(Commands account, long bytes, boolean isFirst) {
    long others = commandGrants - account.grant;
    long left = bytesMax - others - bytes;
    return isFirst ? left >= 0 || others == 0 : bytes / SHARE_OF_FREE <= left;
  }

  private synchronized void raise(Cache cache, long bytes, long now) {
    set(cache, bytes + headroom(bytes));
    if (free() < 0) {
      reclaim(now);
      shrinkCaches();
    }
  }

  private static long headroom(long bytes) {
    return Math.max(HEADROOM_MIN, Math.min(bytes / 2, HEADROOM_MAX));
  }

  private long free() {
    return bytesMax - commandGrants - cacheGrants;
  }

  /** Lowers the grants for commands to their use. */
  private void reclaim(long now) {
    if (hasReclaimed && now - reclaimedAt < RECHECK_NANOS) {
      return;
    }
    hasReclaimed = true;
    reclaimedAt = now;
    for (Commands account : List.copyOf(commands)) {
      set(account, Math.min(account.grant, account.used.getAsLong()));
    }
  }

  /** Halves caches in turn, which keeps their newest entries, until everything fits. */
  private void shrinkCaches() {
    Set<Cache> lowered = new LinkedHashSet<>();
    while (free() < 0 && !caches.isEmpty()) {
      Cache oldest = caches.iterator().next();
      set(oldest, oldest.grant < CACHE_MIN ? 0 : oldest.grant / 2);
      lowered.add(oldest);
    }
    lowered.forEach(cache -> cache.shrink.run());
  }

  private void set(Commands account, long grant) {
    commandGrants += grant - account.grant;
    account.grant = grant;
    if (grant == 0) {
      commands.remove(account);
    } else {
      commands.add(account);
    }
  }

  private void set(Cache cache, long grant) {
    cacheGrants += grant - cache.grant;
    cache.grant = grant;
    caches.remove(cache);
    if (grant > 0) {
      caches.add(cache);
    }
  }

  /** Returns the limit. */
  public long bytesMax() {
    return bytesMax;
  }

  synchronized long proposalBytes() {
    return commands.stream().mapToLong(account -> account.used.getAsLong()).sum();
  }

  synchronized long cacheBytes() {
    return cacheGrants;
  }

  long overloads() {
    return overloads.sum();
  }
}
