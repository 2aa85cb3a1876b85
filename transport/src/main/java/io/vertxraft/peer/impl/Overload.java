package io.vertxraft.peer.impl;

import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;

/** The alarms of a port, and the clock of its {@link Budget}s. Confined to the port's context. */
public final class Overload {
  private static final long TICK_MS = 1_000;

  private final BiConsumer<Level, String> log;
  private final Map<String, String> warnings = new ConcurrentSkipListMap<>();
  private final List<Runnable> tasks = new ArrayList<>();
  private volatile Runnable whenChanged = () -> {};
  private volatile boolean stopped;

  /** Logs each alarm once when it starts, and once when it ends. */
  public Overload(BiConsumer<Level, String> log) {
    this.log = log;
  }

  /** Sets the task that runs after {@link #warnings()} has changed. Thread-safe. */
  public void changeHandler(Runnable handler) {
    whenChanged = handler;
  }

  /** Returns a description of each raised alarm. Thread-safe. */
  public List<String> warnings() {
    return List.copyOf(warnings.values());
  }

  void raise(String subject, String warning) {
    if (warnings.putIfAbsent(subject, warning) == null) {
      log.accept(Level.WARNING, warning);
      whenChanged.run();
    }
  }

  void clear(String subject, String message) {
    warnings.remove(subject);
    log.accept(Level.INFO, message);
    whenChanged.run();
  }

  /** Adds a task to the clock. */
  public void everySecond(Runnable task) {
    tasks.add(task);
  }

  /** Starts the clock. It does not catch up after a pause, which would count against callers. */
  public void start(Vertx vertx) {
    if (!stopped) {
      vertx.setTimer(TICK_MS, id -> start(vertx));
      tasks.forEach(Runnable::run);
    }
  }

  /** Stops the clock. Thread-safe. */
  public void stop() {
    stopped = true;
  }
}
