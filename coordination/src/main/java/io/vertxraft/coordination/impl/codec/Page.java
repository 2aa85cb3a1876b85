package io.vertxraft.coordination.impl.codec;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The answer to a {@link Query}.
 *
 * @param revision the revision of the state that was read
 * @param timeMs its log time
 * @param next the cursor for the next page, or null after the last one
 */
public record Page<T>(long revision, long timeMs, List<T> items, Bytes next) {
  /** Returns the first item, or null. */
  public T first() {
    return items.isEmpty() ? null : items.get(0);
  }

  /** Encodes a page from items that are already encoded. */
  public static Buffer encode(long revision, long timeMs, Out items, Bytes next) {
    return new Out()
        .number(revision)
        .number(timeMs)
        .optionalBytes(next)
        .toBuffer()
        .appendBuffer(items.toBuffer());
  }

  public static <T> Page<T> decode(Query<T> query, Buffer answer) {
    In in = new In(answer);
    long revision = in.number();
    long timeMs = in.number();
    Bytes next = in.optionalBytes();
    List<T> items = new ArrayList<>();
    while (in.hasMore()) {
      items.add(query.readItem(in));
    }
    return new Page<>(revision, timeMs, items, next);
  }

  /**
   * Reads all pages. The result has the revision of the first page; later items may be newer.
   *
   * @param pages reads the page at a cursor, or the first one for null; completes asynchronously
   */
  public static <T> Future<Page<T>> all(Function<Bytes, Future<Page<T>>> pages) {
    return pages
        .apply(null)
        .compose(
            first -> {
              if (first.next == null) {
                return Future.succeededFuture(first);
              }
              Promise<Page<T>> all = Promise.promise();
              List<T> items = new ArrayList<>(first.items);
              append(pages, first.next, new Page<>(first.revision, first.timeMs, items, null), all);
              return all.future();
            });
  }

  private static <T> void append(
      Function<Bytes, Future<Page<T>>> pages, Bytes cursor, Page<T> result, Promise<Page<T>> all) {
    pages
        .apply(cursor)
        .onComplete(
            page -> {
              result.items.addAll(page.items);
              if (page.next == null) {
                all.complete(result);
              } else {
                append(pages, page.next, result, all);
              }
            },
            all::fail);
  }
}
