package io.vertxraft.coordination.sim;

import io.vertxraft.coordination.Coordination;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Hides the warnings that faults cause, and fails a test if a client's listener has thrown. */
final class QuietLog implements BeforeEachCallback, AfterEachCallback {
  private final Logger logger = Logger.getLogger("io.vertxraft");
  private final List<Throwable> swallowed = new CopyOnWriteArrayList<>();
  private final Handler handler =
      new StreamHandler() {
        @Override
        public synchronized void publish(LogRecord record) {
          if (record.getLoggerName().equals(Coordination.class.getName())) {
            swallowed.add(new AssertionError(record.getMessage(), record.getThrown()));
          }
        }
      };
  private Level level;

  @Override
  public void beforeEach(ExtensionContext context) {
    level = logger.getLevel();
    logger.setLevel(Level.SEVERE);
    logger.setUseParentHandlers(false);
    logger.addHandler(handler);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    logger.removeHandler(handler);
    logger.setUseParentHandlers(true);
    logger.setLevel(level);
    if (!swallowed.isEmpty()) {
      throw new AssertionError("a client has logged an error", swallowed.get(0));
    }
  }
}
