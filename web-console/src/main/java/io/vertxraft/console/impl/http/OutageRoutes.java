package io.vertxraft.console.impl.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.impl.outage.Outage;
import io.vertxraft.console.impl.text.OutagePage;
import io.vertxraft.console.impl.text.WrongParameter;
import java.util.List;
import java.util.function.Consumer;

/** The routes for outage reports in JSON, plain text and self-contained HTML. */
final class OutageRoutes {
  private static final int OUTAGES_DEFAULT = 20;
  private static final int OUTAGES_MAX = 200;

  private final ConsoleImpl console;

  OutageRoutes(ConsoleImpl console) {
    this.console = console;
  }

  /** {@code outages}. */
  void json(RoutingContext request) {
    with(
        request,
        outages -> {
          long nowMs = System.currentTimeMillis();
          JsonArray array = new JsonArray();
          outages.forEach(outage -> array.add(outage.toJson(nowMs)));
          Responses.json(
              request,
              200,
              new JsonObject()
                  .put("seenFrom", console.node().nodeId())
                  .put("timeMs", nowMs)
                  .put("outages", array));
        });
  }

  /** {@code outages.txt}. */
  void text(RoutingContext request) {
    with(request, outages -> Responses.text(request, 200, OutagePage.text(outages)));
  }

  /** {@code outages.html}: a page without scripts, links or images. */
  void page(RoutingContext request) {
    with(
        request,
        outages -> {
          request
              .response()
              .putHeader("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'")
              .putHeader("Content-Disposition", "inline; filename=\"outages.html\"");
          Responses.html(
              request,
              200,
              OutagePage.html(outages, console.node().nodeId(), System.currentTimeMillis()));
        });
  }

  /** Rebuilds the reports and delivers the requested ones on the request's context. */
  private void with(RoutingContext request, Consumer<List<Outage>> answer) {
    int max;
    try {
      max = (int) QueryParameters.number(request, "limit", OUTAGES_DEFAULT, 1, OUTAGES_MAX);
    } catch (WrongParameter wrong) {
      Responses.badRequest(request, wrong);
      return;
    }
    String id = request.request().getParam("id");
    var own = request.vertx().getOrCreateContext();
    console.onFrame(
        request,
        frame ->
            console
                .outages()
                .refresh(frame)
                .map(
                    all ->
                        all.stream()
                            .filter(outage -> id == null || outage.id().equals(id))
                            .limit(max)
                            .toList())
                .onSuccess(
                    wanted ->
                        own.runOnContext(
                            v -> {
                              if (id != null && wanted.isEmpty()) {
                                Responses.error(
                                    request,
                                    404,
                                    "no outage has this id: 'outages' lists the known ones");
                              } else {
                                answer.accept(wanted);
                              }
                            })));
  }
}
