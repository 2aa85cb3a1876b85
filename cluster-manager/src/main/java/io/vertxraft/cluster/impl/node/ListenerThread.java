package io.vertxraft.cluster.impl.node;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.impl.logging.Logs;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Calls the node listener, one event at a time, on a plain thread. Vert.x HA blocks in the listener
 * until a verticle is deployed; on a worker context, that deployment would queue behind the call.
 */
final class ListenerThread {
  private static final System.Logger LOG = Logs.of(ListenerThread.class);

  private final Promise<Void> idle = Promise.promise();

  // Guarded by this. The thread exists only once there has been an event.
  private ExecutorService executor;

  private volatile boolean stopped;
  private volatile Thread listenerThread;

  /** The list of the event in progress, which only the listener's thread may see. */
  private NodeList current;

  /** Queues a call of the listener, and runs {@code done} after it. */
  synchronized void submit(NodeList list, Runnable call, Runnable done) {
    if (stopped) {
      return;
    }
    if (executor == null) {
      executor = Executors.newSingleThreadExecutor(this::newThread);
    }
    executor.execute(() -> run(list, call, done));
  }

  private Thread newThread(Runnable task) {
    Thread thread = new Thread(task, "vertx-raft-node-listener");
    thread.setDaemon(true);
    listenerThread = thread;
    return thread;
  }

  private void run(NodeList list, Runnable call, Runnable done) {
    if (stopped) {
      return;
    }
    current = list;
    try {
      call.run();
    } catch (Throwable t) {
      LOG.log(System.Logger.Level.ERROR, "the node listener has failed", t);
    } finally {
      current = null;
    }
    done.run();
  }

  /** Returns the list as of the event if the listener is the caller, otherwise null. */
  NodeList listOfCurrentEvent() {
    return Thread.currentThread() == listenerThread ? current : null;
  }

  /**
   * Drops the queued events. Completes when the listener has returned, or at once if it is the
   * caller.
   */
  synchronized Future<Void> stop() {
    stopped = true;
    if (executor == null) {
      return Future.succeededFuture();
    }
    executor.execute(idle::complete);
    executor.shutdown();
    return Thread.currentThread() == listenerThread ? Future.succeededFuture() : idle.future();
  }
}
