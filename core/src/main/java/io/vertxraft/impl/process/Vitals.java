package io.vertxraft.impl.process;

import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Records that a thread which members depend on has lost a task or has ended, and notifies those
 * members, which then fail. Each scheduler and each storage has one. Thread-safe.
 *
 * <p>The usual cause is an exhausted heap, on which any report can fail too. So recording allocates
 * nothing and never throws, and the thread repeats the notification until it has succeeded.
 */
public final class Vitals {
  private static final Logger LOG = Logs.of(Vitals.class);

  static {
    // Resolves the classes that recording needs while there is memory for that.
    OutOfMemory.rethrowFrom(new Error(new Error()));
  }

  private final Set<Consumer<Throwable>> uninformed = ConcurrentHashMap.newKeySet();
  private volatile Throwable failure;

  /** Records a failure, unless there is an earlier one. */
  public synchronized void fail(Throwable cause) {
    if (failure == null) {
      failure = cause;
    }
  }

  /** Records the {@link OutOfMemoryError} in a failure, if there is one. */
  public void failIfOutOfMemory(Throwable thrown) {
    OutOfMemoryError error = OutOfMemory.in(thrown);
    if (error != null) {
      fail(error);
    }
  }

  /** Returns the first failure, or null. */
  public Throwable failure() {
    return failure;
  }

  /** Adds a watcher for {@link #inform}. It is called again if it runs out of memory. */
  public void watch(Consumer<Throwable> watcher) {
    uninformed.add(watcher);
  }

  /** Removes a watcher. */
  public void unwatch(Consumer<Throwable> watcher) {
    uninformed.remove(watcher);
  }

  /** Passes the failure, if any, to the watchers that lack it. Call between tasks; never throws. */
  public void inform() {
    if (failure == null || uninformed.isEmpty()) {
      return;
    }
    try {
      for (Consumer<Throwable> watcher : uninformed) {
        inform(watcher);
        uninformed.remove(watcher);
      }
    } catch (Throwable repeatedByTheNextCall) {
      // Logging would need memory too.
    }
  }

  private void inform(Consumer<Throwable> watcher) {
    try {
      watcher.accept(failure);
    } catch (RuntimeException | Error e) {
      OutOfMemory.rethrowFrom(e);
      LOG.log(Logger.Level.WARNING, "a failed member could not be stopped completely", e);
    }
  }
}
