package io.vertxraft.peer.impl;

import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** The transport's warnings while it is open. */
public final class LogCapture implements AutoCloseable {
  // Held here, because the log manager refers to its loggers weakly.
  private final Logger logger;
  private final List<String> lines = new ArrayList<>();
  private final Handler handler =
      new Handler() {
        @Override
        public void publish(LogRecord entry) {
          synchronized (lines) {
            lines.add(entry.getMessage());
          }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  public LogCapture(Class<?> transport) {
    this(transport.getName());
  }

  /** Captures a logger and those below it. */
  public LogCapture(String loggerName) {
    logger = Logger.getLogger(loggerName);
    logger.addHandler(handler);
  }

  /** Waits until there is a warning with all these words in it. */
  public String await(String... words) {
    Predicate<String> matches = line -> Stream.of(words).allMatch(line::contains);
    List<String> seen =
        Await.value(
            "a warning with " + List.of(words),
            () -> with(""),
            all -> all.stream().anyMatch(matches));
    return seen.stream().filter(matches).findFirst().orElseThrow();
  }

  /** The warnings with this word so far. */
  public List<String> with(String word) {
    synchronized (lines) {
      return lines.stream().filter(line -> line.contains(word)).toList();
    }
  }

  @Override
  public void close() {
    logger.removeHandler(handler);
  }
}
