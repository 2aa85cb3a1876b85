package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.text.Words;
import java.util.Arrays;
import java.util.List;

/** Reads query parameters. */
final class QueryParameters {
  private QueryParameters() {}

  /**
   * Returns an integer parameter.
   *
   * @throws WrongParameter if it is not an integer or is out of range
   */
  static long number(RoutingContext request, String name, long absent, long min, long max) {
    String text = request.request().getParam(name);
    if (text == null || text.isEmpty()) {
      return absent;
    }
    try {
      long number = Long.parseLong(text);
      if (number >= min && number <= max) {
        return number;
      }
    } catch (NumberFormatException e) {
      throw new WrongParameter(name, format("%s='%s' is not a number", name, Words.plain(text)));
    }
    throw new WrongParameter(
        name,
        max == Long.MAX_VALUE
            ? format("%s=%s is too small: it must be at least %d", name, text, min)
            : format("%s=%s is out of range: it must be %d to %d", name, text, min, max));
  }

  static boolean has(RoutingContext request, String name) {
    String text = request.request().getParam(name);
    return text != null && !text.isEmpty();
  }

  /** Returns the items of a comma-separated parameter, which may be repeated. */
  static List<String> list(RoutingContext request, String name) {
    return request.queryParam(name).stream()
        .flatMap(value -> Arrays.stream(value.split(",")))
        .map(String::strip)
        .filter(item -> !item.isEmpty())
        .toList();
  }
}
