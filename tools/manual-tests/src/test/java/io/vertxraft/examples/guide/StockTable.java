package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Consistency;
import io.vertxraft.console.ConsoleTable;
import java.util.List;

final class StockTable implements ConsoleTable {
  @Override
  public String name() {
    return "stock";
  }

  @Override
  public String title() {
    return "Stock";
  }

  @Override
  public List<Column> columns() {
    return List.of(Column.text("article", "Article"), Column.number("units", "Units"));
  }

  @Override
  public Future<Page> rows(Query query) {
    return query
        .node()
        .read(Consistency.LOCAL, Buffer.buffer("list"))
        .map(reply -> reply.toJsonArray().stream().map(JsonObject.class::cast).toList())
        .map(query::page);
  }
}
