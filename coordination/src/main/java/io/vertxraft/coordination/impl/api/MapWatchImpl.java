package io.vertxraft.coordination.impl.api;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.MapEntry;
import io.vertxraft.coordination.MapWatch;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.coordination.impl.client.MapWatcher;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.format.Capability;
import io.vertxraft.coordination.impl.host.Callers;
import io.vertxraft.impl.context.CallbackThreads;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.calls.ReadStreamHandlers;
import io.vertxraft.runtime.calls.SerialLoop;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** A bounded queue from a {@link MapWatcher} to a reader on a context of the application. */
final class MapWatchImpl<K, V> implements MapWatch<K, V>, MapWatcher.Sink {
  private static final long QUEUE_BYTES_MAX = 1024 * 1024;
  private static final int ITEM_OVERHEAD_BYTES = 128;
  private static final int ITEMS_PER_TASK = 256;
  private static final long RETRY_MS = 500;

  private record Item(Bytes key, Bytes value, long version) {
    long bytes() {
      return ITEM_OVERHEAD_BYTES + key.length() + (value == null ? 0L : value.length());
    }
  }

  private final CoordinationImpl owner;
  private final MapImpl<K, V> map;
  private final String name;
  private final Bytes prefix;
  private final ActivityHandle handle;
  private final SerialLoop loop;
  private final ReadStreamHandlers<MapEntry<K, V>> handlers;
  private final ConcurrentLinkedQueue<Item> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong queuedBytes = new AtomicLong();
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicBoolean owesDrain = new AtomicBoolean();
  private volatile boolean ended;
  private volatile Throwable failure;

  /** Confined to the client's context. */
  private MapWatcher watcher;

  MapWatchImpl(CoordinationImpl owner, MapImpl<K, V> map, String name, Bytes prefix) {
    this.owner = owner;
    this.map = map;
    this.name = name;
    this.prefix = prefix;
    this.loop = new SerialLoop(CallbackThreads.inOrder(owner.vertx()), this::deliver);
    this.handlers = new ReadStreamHandlers<>(loop::request);
    this.handle = new ActivityHandle(owner);
    handle.claim("the watch");
  }

  private void start() {
    handle
        .start(
            client -> {
              Protocol.checkKey(name, prefix);
              watcher = client.watch(name, prefix, this);
              if (name.equals(Protocol.LEADERS)) {
                requireFormat(client);
              }
              return watcher;
            })
        .onFailure(this::fail);
  }

  /** An older group publishes no leaders, and refuses this write, which changes nothing. */
  private void requireFormat(CoordinationClient client) {
    if (ended || Capability.PUBLISHED_LEADERS.isIn(client.formatVersion())) {
      return;
    }
    client
        .submit(new Op.Bound(false, null, LockKind.LOCK, 0, new Op.Clear(name)))
        .onFailure(
            cause -> {
              if (cause instanceof CoordinationException refusal
                  && refusal.reason() == Reason.INVALID) {
                fail(cause);
              } else {
                client.after(RETRY_MS, () -> requireFormat(client));
              }
            });
  }

  private void fail(Throwable cause) {
    if (!ended && !handlers.hasExceptionHandler()) {
      Logs.of(MapWatch.class)
          .log(
              System.Logger.Level.ERROR,
              format(
                  "the watch of map '%s' has ended: %s; set an exceptionHandler to react",
                  name, cause.getMessage()),
              cause);
    }
    failure = cause;
    handle.close();
    ended();
  }

  @Override
  public void changed(Bytes key, Bytes value, long version) {
    Item item = new Item(key, value, version);
    queuedBytes.addAndGet(item.bytes());
    queue.add(item);
    loop.request();
  }

  @Override
  public boolean isFull() {
    if (queuedBytes.get() < QUEUE_BYTES_MAX) {
      return false;
    }
    if (!owesDrain.getAndSet(true)) {
      // The reader may have emptied the queue just now.
      loop.request();
    }
    return true;
  }

  @Override
  public void ended() {
    ended = true;
    loop.request();
  }

  private void deliver() {
    for (int i = 0; !ended && !queue.isEmpty() && handlers.isOpen(); i++) {
      if (i == ITEMS_PER_TASK) {
        loop.request();
        break;
      }
      deliverNext();
    }
    if (ended) {
      queue.clear();
      if (failure == null) {
        handlers.end();
      } else {
        handlers.fail(failure);
      }
    } else if (queuedBytes.get() <= QUEUE_BYTES_MAX / 2 && owesDrain.getAndSet(false)) {
      owner.host().scheduler().execute(() -> watcher.drained());
    }
  }

  private void deliverNext() {
    Handler<MapEntry<K, V>> taker = handlers.taker();
    if (taker == null) {
      return;
    }
    Item item = queue.poll();
    queuedBytes.addAndGet(-item.bytes());
    MapEntry<K, V> entry;
    try {
      entry = map.entry(item.key, item.value, item.version);
    } catch (CoordinationException e) {
      fail(e);
      return;
    }
    taker.handle(entry);
  }

  @Override
  public MapWatch<K, V> handler(Handler<MapEntry<K, V>> handler) {
    handlers.handler(handler);
    if (handler == null) {
      close();
    } else if (started.compareAndSet(false, true)) {
      start();
    }
    return this;
  }

  @Override
  public MapWatch<K, V> exceptionHandler(Handler<Throwable> handler) {
    handlers.exceptionHandler(handler);
    return this;
  }

  @Override
  public MapWatch<K, V> endHandler(Handler<Void> handler) {
    handlers.endHandler(handler);
    return this;
  }

  @Override
  public MapWatch<K, V> pause() {
    handlers.pause();
    return this;
  }

  @Override
  public MapWatch<K, V> resume() {
    handlers.resume();
    return this;
  }

  @Override
  public MapWatch<K, V> fetch(long amount) {
    handlers.fetch(amount);
    return this;
  }

  @Override
  public Future<Void> close() {
    ended();
    return Callers.bind(owner.vertx(), handle.close());
  }
}
