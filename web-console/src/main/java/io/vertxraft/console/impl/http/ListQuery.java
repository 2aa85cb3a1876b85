package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.text.Words;

/**
 * The query parameters of the group list.
 *
 * @param search a substring filter, or an empty string
 * @param byTrouble whether to sort by health instead of by name
 */
record ListQuery(String search, boolean byTrouble, long offset, int limit) {
  private static final int LIMIT_DEFAULT = 50;
  private static final int LIMIT_MAX = 200;
  private static final int SEARCH_CHARS_MAX = 100;

  static ListQuery of(RoutingContext request) {
    String search = request.request().getParam("search", "");
    if (search.length() > SEARCH_CHARS_MAX) {
      throw new WrongParameter(
          "search", format("search is longer than %d characters", SEARCH_CHARS_MAX));
    }
    String sort = request.request().getParam("sort", "trouble");
    if (!sort.equals("trouble") && !sort.equals("name")) {
      throw new WrongParameter(
          "sort", format("sort is '%s': it must be trouble or name", Words.plain(sort)));
    }
    return new ListQuery(
        search.strip(),
        sort.equals("trouble"),
        QueryParameters.number(request, "offset", 0, 0, Integer.MAX_VALUE),
        (int) QueryParameters.number(request, "limit", LIMIT_DEFAULT, 1, LIMIT_MAX));
  }
}
