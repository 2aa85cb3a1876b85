package io.vertxraft.impl.logging;

import io.vertx.core.internal.logging.Logger;
import io.vertx.core.internal.logging.LoggerFactory;
import java.text.MessageFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;

/**
 * Creates loggers that write through Vert.x to the application's backend: SLF4J, Log4j or {@code
 * java.util.logging}.
 */
public final class Logs {
  private static volatile List<Handler> keptHandlers = List.of();

  private static final ThreadLocal<Consumer<Runnable>> HOLDER = new ThreadLocal<>();

  private Logs() {}

  /** Runs an action, and passes each line of this thread to a holder, which may write it later. */
  public static <T> T holding(Consumer<Runnable> holder, Supplier<T> action) {
    HOLDER.set(holder);
    try {
      return action.get();
    } finally {
      HOLDER.remove();
    }
  }

  /**
   * Wraps a shutdown hook, whose lines would be lost because another hook resets the JDK's logging.
   */
  public static Runnable keepingConsole(Runnable hook) {
    List<Handler> console =
        Arrays.stream(java.util.logging.Logger.getLogger("").getHandlers())
            .filter(ConsoleHandler.class::isInstance)
            .toList();
    return () -> {
      keptHandlers = console;
      hook.run();
    };
  }

  private static synchronized void restoreConsole() {
    java.util.logging.Logger root = java.util.logging.Logger.getLogger("");
    if (root.getHandlers().length == 0) {
      keptHandlers.forEach(root::addHandler);
    }
  }

  /** Returns the logger for a class. */
  public static System.Logger of(Class<?> type) {
    return of(type.getName());
  }

  /** Returns the logger with the given name. */
  public static System.Logger of(String name) {
    return new VertxLogger(name, LoggerFactory.getLogger(name));
  }

  /**
   * Loads the time zone data that a log line needs. The JDK reads it from a file on first use, and
   * if no descriptor is free at that moment, logging fails for the rest of the process. Blocks.
   */
  public static void preload() {
    String unused = new SimpleFormatter().format(new LogRecord(java.util.logging.Level.INFO, ""));
  }

  /** Formats messages like the JDK's loggers. */
  private record VertxLogger(String name, Logger target) implements System.Logger {
    @Override
    public String getName() {
      return name;
    }

    @Override
    public boolean isLoggable(Level level) {
      return switch (level) {
        case ALL, TRACE -> target.isTraceEnabled();
        case DEBUG -> target.isDebugEnabled();
        case INFO -> target.isInfoEnabled();
        case WARNING -> target.isWarnEnabled();
        case ERROR -> true;
        case OFF -> false;
      };
    }

    @Override
    public void log(Level level, ResourceBundle texts, String format, Object... values) {
      if (isLoggable(level)) {
        boolean plain = values == null || values.length == 0;
        String message = plain ? format : new MessageFormat(format, Locale.ROOT).format(values);
        log(level, texts, message, (Throwable) null);
      }
    }

    @Override
    public void log(Level level, ResourceBundle texts, String message, Throwable cause) {
      Consumer<Runnable> holder = HOLDER.get();
      if (holder != null) {
        holder.accept(() -> write(level, message, cause));
        return;
      }
      try {
        if (!keptHandlers.isEmpty()) {
          restoreConsole();
        }
        write(level, message, cause);
      } catch (LinkageError ignored) {
        // The backend could not be initialized. Netty ends an event loop on such an error.
      }
    }

    private void write(Level level, String message, Throwable cause) {
      switch (level) {
        case ALL, TRACE -> target.trace(message, cause);
        case DEBUG -> target.debug(message, cause);
        case INFO -> target.info(message, cause);
        case WARNING -> target.warn(message, cause);
        case ERROR -> target.error(message, cause);
        case OFF -> {
          // Nothing is to be logged.
        }
      }
    }
  }
}
