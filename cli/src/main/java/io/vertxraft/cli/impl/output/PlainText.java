package io.vertxraft.cli.impl.output;

import io.vertxraft.impl.text.Words;
import java.util.Locale;
import java.util.regex.Pattern;

/** Formats text and numbers for terminal output. */
public final class PlainText {

  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cntrl}\\u0080-\\u009f\\u2028\\u2029\\u202a-\\u202e]+");

  private PlainText() {}

  /**
   * Returns the text on one line, without control characters. Ids, causes and payloads are
   * untrusted and could contain terminal escape sequences.
   */
  public static String text(Object text) {
    // The arrow would print as a question mark in the POSIX locale.
    return text == null ? "" : CONTROL.matcher(text.toString()).replaceAll(" ").replace("→", "->");
  }

  /** Formats a duration, such as {@code 640 ms} or {@code 6.2 s}; a dash if unknown. */
  public static String duration(Number millis) {
    if (millis == null || millis.doubleValue() < 0) {
      return "-";
    }
    double ms = millis.doubleValue();
    if (ms < 10 && ms != Math.rint(ms)) {
      return String.format(Locale.ROOT, "%.1f ms", ms);
    }
    return Words.duration(Math.round(ms));
  }

  /** Formats an enum constant: {@code PRE_CANDIDATE} becomes {@code pre-candidate}. */
  public static String name(String constant) {
    return constant == null ? "-" : text(constant).toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the sanitized value, or a dash for null. */
  static String orDash(Object value) {
    return value == null ? "-" : text(value);
  }
}
