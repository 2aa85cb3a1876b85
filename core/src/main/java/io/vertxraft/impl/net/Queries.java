package io.vertxraft.impl.net;

import static io.vertxraft.impl.text.Text.format;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the query of an HTTP request before a route decodes it. */
public final class Queries {
  private static final Pattern BROKEN_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

  private Queries() {}

  /**
   * Returns why a query cannot be decoded, or null if it can.
   *
   * @param query the query as it was sent; null if the request has none
   */
  public static String problem(String query) {
    if (query == null) {
      return null;
    }
    Matcher broken = BROKEN_ESCAPE.matcher(query);
    return broken.find()
        ? format(
            "the query has a '%%' at %d that is not followed by two hexadecimal digits: encode it"
                + " as %%25",
            broken.start())
        : null;
  }
}
