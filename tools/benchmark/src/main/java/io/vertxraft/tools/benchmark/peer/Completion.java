package io.vertxraft.tools.benchmark.peer;

/** Receives the outcome of a command or read. */
@FunctionalInterface
public interface Completion {
  /** Called once; must not block. {@code failure} is null if it succeeded. */
  void done(Throwable failure);
}
