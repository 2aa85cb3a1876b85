package io.vertxraft.app.scenarios;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Collects the library's warnings until it is closed. */
public final class Warnings extends Handler implements AutoCloseable {
  private final Logger logger = Logger.getLogger("io.vertxraft");
  private final List<String> messages = new CopyOnWriteArrayList<>();
  private final List<String> traces = new CopyOnWriteArrayList<>();

  public Warnings() {
    logger.addHandler(this);
  }

  public List<String> containing(String text) {
    return messages.stream().filter(message -> message.contains(text)).toList();
  }

  /** Returns the warnings with their stack traces. */
  public String text() {
    return String.join("", traces);
  }

  @Override
  public void publish(LogRecord entry) {
    if (entry.getLevel().intValue() >= Level.WARNING.intValue()) {
      messages.add(new SimpleFormatter().formatMessage(entry));
      traces.add(new SimpleFormatter().format(entry));
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    logger.removeHandler(this);
  }
}
