package io.vertxraft.cli.impl.output;

/** Displays the updates of {@code raftctl watch}. */
public interface WatchView extends AutoCloseable {
  /** Shows a status, replacing the previous one. */
  void show(StatusReport picture);

  /** Shows a connection message until the next status. */
  void note(String text);

  /** Restores the terminal and stops the output. Idempotent and thread-safe. */
  @Override
  void close();
}
