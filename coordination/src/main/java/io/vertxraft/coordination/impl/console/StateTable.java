package io.vertxraft.coordination.impl.console;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Consistency;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.ConsoleTable;
import io.vertxraft.console.ConsoleTable.Column;
import io.vertxraft.coordination.impl.client.Administration;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A console table over a query of the state. It reads the serving member's own state, so it works
 * without a quorum, and holds one page of the state at a time.
 *
 * @param rowsOf converts an item, given the log time of its page
 */
record StateTable<T>(
    String name,
    String title,
    String description,
    io.vertxraft.coordination.impl.codec.Query<T> source,
    List<Column> columns,
    BiFunction<T, Long, Stream<JsonObject>> rowsOf,
    List<ConsoleAction> rowActions,
    List<ConsoleAction> tableActions)
    implements ConsoleTable {
  /** Converts each item to one row. */
  static <T> BiFunction<T, Long, Stream<JsonObject>> one(BiFunction<T, Long, JsonObject> row) {
    return row.andThen(Stream::of);
  }

  @Override
  public Future<Page> rows(Query query) {
    Window window = new Window();
    scan(query, null, window);
    return window.done.future();
  }

  private void scan(Query query, Bytes cursor, Window window) {
    new Administration(query.node())
        .read(Consistency.LOCAL, source, cursor)
        .onComplete(
            page -> {
              long skipped = Math.max(0, query.offset() - window.total);
              Page matches =
                  new Query(
                          query.node(), query.filter(), skipped, query.limit() - window.rows.size())
                      .page(
                          page.items().stream()
                              .flatMap(item -> rowsOf.apply(item, page.timeMs()))
                              .toList());
              window.rows.addAll(matches.rows());
              window.total += matches.total();
              if (page.next() == null) {
                window.done.complete(new Page(window.rows, window.total));
              } else {
                scan(query, page.next(), window);
              }
            },
            window.done::fail);
  }

  /** Counts the matching rows, and keeps those that were asked for. */
  private static final class Window {
    final List<JsonObject> rows = new ArrayList<>();
    final Promise<Page> done = Promise.promise();
    long total;
  }
}
