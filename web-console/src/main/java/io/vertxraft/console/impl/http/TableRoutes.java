package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.ConsoleTable;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.text.Words;
import java.util.List;

/** The routes that serve the application's tables. */
final class TableRoutes {
  private static final int LIMIT_DEFAULT = 100;
  private static final int LIMIT_MAX = 1_000;
  private static final int FILTER_CHARS_MAX = 200;
  private static final int PAGE_CHARS_MAX = 1024 * 1024;
  private static final int PENDING_MAX = 16;
  private static final long TIMEOUT_MS = 10_000;

  private final ConsoleImpl console;

  /** Confined to the console's context. */
  private int pending;

  TableRoutes(ConsoleImpl console) {
    this.console = console;
  }

  static JsonArray describe(ConsoleSetup setup) {
    return new JsonArray(setup.tables().stream().map(t -> t.toJson(setup.hasActions())).toList());
  }

  void list(RoutingContext request) {
    Responses.json(request, 200, JsonObject.of("tables", describe(console.setup())));
  }

  void rows(RoutingContext request) {
    String name = request.pathParam("name");
    List<AppTable> tables = console.setup().tables();
    AppTable table = tables.stream().filter(t -> t.name().equals(name)).findAny().orElse(null);
    if (table == null) {
      String known =
          tables.isEmpty() ? "none" : Words.list(tables.stream().map(AppTable::name).toList());
      Responses.error(
          request,
          404,
          format("there is no table '%s'; this console has %s", Words.plain(name), known));
      return;
    }
    ConsoleTable.Query query;
    try {
      query = query(request);
    } catch (WrongParameter wrong) {
      Responses.badRequest(request, wrong);
      return;
    }
    Context own = request.vertx().getOrCreateContext();
    console.ask(
        request,
        () -> fetch(table, query),
        page ->
            page.onComplete(
                done ->
                    own.runOnContext(
                        v -> {
                          if (done.succeeded()) {
                            Responses.json(request, 200, done.result());
                          } else {
                            Responses.error(request, 503, failure(table, done.cause()));
                          }
                        })));
  }

  private static String failure(AppTable table, Throwable cause) {
    String why = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    return format("the table %s cannot be read: %s", table.name(), Words.plain(why));
  }

  private ConsoleTable.Query query(RoutingContext request) {
    String filter = request.request().getParam("filter", "");
    if (filter.length() > FILTER_CHARS_MAX) {
      throw new WrongParameter(
          "filter",
          format("filter has %d characters: use at most %d", filter.length(), FILTER_CHARS_MAX));
    }
    return new ConsoleTable.Query(
        console.node(),
        filter.strip(),
        QueryParameters.number(request, "offset", 0, 0, Integer.MAX_VALUE),
        (int) QueryParameters.number(request, "limit", LIMIT_DEFAULT, 1, LIMIT_MAX));
  }

  private Future<JsonObject> fetch(AppTable table, ConsoleTable.Query query) {
    if (pending >= PENDING_MAX) {
      return Future.failedFuture(format("%d table requests are pending; retry later", pending));
    }
    pending++;
    Context context = console.context();
    Promise<ConsoleTable.Page> page = Promise.promise();
    long timer =
        context
            .owner()
            .setTimer(
                TIMEOUT_MS,
                id -> page.tryFail(format("no answer within %d ms; retry later", TIMEOUT_MS)));
    Future.succeededFuture()
        .compose(v -> table.source().rows(query))
        .onComplete(
            rows -> context.runOnContext(v -> page.tryComplete(rows)),
            cause -> context.runOnContext(v -> page.tryFail(cause)));
    return page.future()
        .andThen(
            done -> {
              pending--;
              context.owner().cancelTimer(timer);
            })
        .map(rows -> toJson(table, query, rows));
  }

  /** Ends the page early at the size limit; {@code next} then continues after its last row. */
  private JsonObject toJson(AppTable table, ConsoleTable.Query query, ConsoleTable.Page page) {
    boolean withActions = console.setup().hasActions();
    JsonArray rows = new JsonArray();
    long chars = 0;
    for (JsonObject values : page.rows()) {
      if (rows.size() == query.limit() || chars >= PAGE_CHARS_MAX) {
        break;
      }
      chars += values.encode().length();
      List<ConsoleAction> offered =
          table.rowActions().stream()
              .filter(action -> withActions && table.source().offers(action, values))
              .toList();
      rows.add(JsonObject.of("values", values.copy(), "actions", AppTable.names(offered)));
    }
    long next = query.offset() + rows.size();
    return table
        .toJson(withActions)
        .put("source", console.node().nodeId())
        .put("filter", query.filter())
        .put("offset", query.offset())
        .put("limit", query.limit())
        .put("total", page.total())
        .put("next", !rows.isEmpty() && next < page.total() ? next : null)
        .put("rows", rows);
  }
}
