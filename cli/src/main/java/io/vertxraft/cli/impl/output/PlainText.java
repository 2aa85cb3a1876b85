package io.vertxraft.cli.impl.output;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Formats text and numbers for terminal output. */
public final class PlainText {
  private static final List<String> BYTE_UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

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
    if (ms < 1_000) {
      return String.format(Locale.ROOT, "%.0f ms", ms);
    }
    if (ms < 10_000) {
      return String.format(Locale.ROOT, "%.1f s", ms / 1_000);
    }
    if (ms < 120_000) {
      return (long) (ms / 1_000) + " s";
    }
    if (ms < 2 * 3_600_000L) {
      return (long) (ms / 60_000) + " min";
    }
    return ms < 48 * 3_600_000L ? (long) (ms / 3_600_000) + " h" : (long) (ms / 86_400_000) + " d";
  }

  /** Formats a size, such as {@code 640 B} or {@code 3.4 MiB}. */
  public static String bytes(long bytes) {
    double scaled = bytes;
    int unit = 0;
    while (scaled >= 1_024 && unit < BYTE_UNITS.size() - 1) {
      scaled /= 1_024;
      unit++;
    }
    String number = unit > 0 && scaled < 10 ? "%.1f %s" : "%.0f %s";
    return String.format(Locale.ROOT, number, scaled, BYTE_UNITS.get(unit));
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
