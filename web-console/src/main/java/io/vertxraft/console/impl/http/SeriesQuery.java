package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.impl.cluster.SeriesStore;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.text.Words;
import java.util.List;

/**
 * A request for time series.
 *
 * @param names empty for all
 */
record SeriesQuery(SeriesStore.Range range, List<String> names) {
  /**
   * Reads the query parameters.
   *
   * @throws WrongParameter if the range is invalid
   */
  static SeriesQuery of(RoutingContext request) {
    String label = request.request().getParam("range", "5m");
    SeriesStore.Range range = SeriesStore.Range.of(label).orElse(null);
    if (range == null) {
      throw new WrongParameter(
          "range", format("range is '%s': it must be 5m, 1h or 24h", Words.plain(label)));
    }
    return new SeriesQuery(range, QueryParameters.list(request, "names"));
  }

  JsonObject answer(SeriesStore store) {
    return store.toJson(
        range, System.currentTimeMillis(), name -> names.isEmpty() || names.contains(name));
  }
}
