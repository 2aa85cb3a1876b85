package io.vertxraft.coordination;

import io.vertx.codegen.annotations.Fluent;
import io.vertx.codegen.annotations.Nullable;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;

/**
 * The existing entries of a map, followed by their changes in the order in which they happened.
 *
 * <p>The watch starts when it gets a handler, and survives leader changes and lost sessions. It
 * buffers about 1 MiB. If the reader or the node falls further behind, the watch emits the
 * differences from the current entries instead of each change. A reader that applies the items
 * therefore always converges on the map, and never sees a key go back to an older version.
 *
 * <p>It ends when it or its {@link Coordination} is closed, and fails if a codec throws.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
@VertxGen
public interface MapWatch<K, V> extends ReadStream<MapEntry<K, V>> {
  /** Sets the handler; removing it closes the watch. */
  @Override
  @Fluent
  MapWatch<K, V> handler(@Nullable Handler<MapEntry<K, V>> handler);

  @Override
  @Fluent
  MapWatch<K, V> exceptionHandler(@Nullable Handler<Throwable> handler);

  @Override
  @Fluent
  MapWatch<K, V> endHandler(@Nullable Handler<Void> handler);

  @Override
  @Fluent
  MapWatch<K, V> pause();

  @Override
  @Fluent
  MapWatch<K, V> resume();

  @Override
  @Fluent
  MapWatch<K, V> fetch(long amount);

  /** Ends the stream and discards the unread items. Idempotent. */
  Future<Void> close();
}
