package io.vertxraft.examples.kv;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Limits the keys that listings read at once, because a page is copied before its size is known.
 * Further listings wait, at most one per connection. Confined to the HTTP context.
 */
final class ListingQueue {
  private static final int HEAP_DIVISOR = 16;

  private record Waiting(int keys, BooleanSupplier abandoned, Promise<Void> turn) {}

  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private long freeKeys;

  /** Creates a queue in which pages of the longest keys take a sixteenth of the heap. */
  ListingQueue() {
    this(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR / KvKey.BYTES_MAX);
  }

  ListingQueue(long keysMax) {
    freeKeys = Math.max(keysMax, KvHandler.LIST_LIMIT_MAX);
  }

  /**
   * Reads a page when its turn has come.
   *
   * @param abandoned whether the client has left; the result may then never complete
   */
  <T> Future<T> run(int keys, BooleanSupplier abandoned, Supplier<Future<T>> read) {
    Promise<Void> turn = Promise.promise();
    waiting.removeIf(other -> other.abandoned().getAsBoolean());
    waiting.add(new Waiting(keys, abandoned, turn));
    admit();
    return turn.future()
        .compose(
            admitted ->
                Future.succeededFuture()
                    .compose(now -> read.get())
                    .andThen(page -> finished(keys, page.cause())));
  }

  private void finished(int keys, Throwable failure) {
    freeKeys += keys;
    // Without a leader, each listing would otherwise wait for the timeouts of all earlier ones.
    while (failure != null && !waiting.isEmpty()) {
      waiting.remove().turn().fail(failure);
    }
    admit();
  }

  private void admit() {
    while (!waiting.isEmpty() && waiting.element().keys() <= freeKeys) {
      Waiting next = waiting.remove();
      freeKeys -= next.keys();
      next.turn().complete();
    }
  }
}
