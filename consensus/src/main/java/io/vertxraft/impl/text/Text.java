package io.vertxraft.impl.text;

import com.google.errorprone.annotations.FormatMethod;
import java.util.Locale;

/**
 * Replaces {@link String#formatted}, which the build bans: it uses the digits and separators of the
 * default locale, and so breaks file names, URLs and numbers that programs parse.
 */
public final class Text {
  private Text() {}

  /** Returns {@code pattern} formatted with {@link Locale#ROOT}. */
  @FormatMethod
  public static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
