package io.vertxraft.cli.impl.output;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * Detects a terminal and its size with {@code sh} and {@code stty}. Without a shell, the output is
 * never treated as a terminal.
 */
public final class Terminal {
  private static final long COMMAND_TIMEOUT_MS = 2_000;
  private static final long SIZE_AGE_MAX_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final Size USUAL = new Size(24, 80);

  private Size known = USUAL;
  private long askedNanos;
  private boolean asked;

  /** A terminal's size in characters. */
  public record Size(int rows, int columns) {}

  /** Returns whether standard output is a terminal that supports redrawing. */
  public boolean isOutput() {
    return "yes".equals(run("test -t 1 && echo yes >&2", true))
        && !"dumb".equals(System.getenv("TERM"));
  }

  /** Returns whether standard input and output are both terminals. */
  static boolean isInteractive() {
    return "yes".equals(run("test -t 0 && test -t 1 && echo yes >&2", true));
  }

  /** Returns the current size, refreshed periodically because the window can be resized. */
  public Size size() {
    long now = System.nanoTime();
    if (!asked || now - askedNanos > SIZE_AGE_MAX_NANOS) {
      asked = true;
      askedNanos = now;
      known = parse(run("stty size </dev/tty", false));
    }
    return known;
  }

  /** Parses "rows columns". A terminal of unknown size reports 0, which yields the default. */
  public static Size parse(String printed) {
    return printed.matches("[1-9]\\d{0,3} [1-9]\\d{0,3}")
        ? new Size(
            Integer.parseInt(printed.substring(0, printed.indexOf(' '))),
            Integer.parseInt(printed.substring(printed.indexOf(' ') + 1)))
        : USUAL;
  }

  /**
   * Runs a shell command and returns its output. With {@code onError} it reads standard error, so
   * that the command can inherit this process's standard output.
   */
  private static String run(String command, boolean onError) {
    try {
      ProcessBuilder builder = new ProcessBuilder("sh", "-c", command);
      builder.redirectInput(Redirect.INHERIT);
      builder.redirectOutput(onError ? Redirect.INHERIT : Redirect.PIPE);
      builder.redirectError(onError ? Redirect.PIPE : Redirect.DISCARD);
      Process process = builder.start();
      try (InputStream printed = onError ? process.getErrorStream() : process.getInputStream()) {
        String text = new String(printed.readAllBytes(), StandardCharsets.US_ASCII).strip();
        return process.waitFor(COMMAND_TIMEOUT_MS, TimeUnit.MILLISECONDS) ? text : "";
      }
    } catch (IOException e) {
      return "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "";
    }
  }
}
