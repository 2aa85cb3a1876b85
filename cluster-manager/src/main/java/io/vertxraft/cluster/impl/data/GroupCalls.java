package io.vertxraft.cluster.impl.data;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.client.ClientListener;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.impl.context.CallerFutures;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Passes the calls of an application to the group. A read waits for this node's earlier write to
 * the same item, which it could otherwise overtake. Thread-safe.
 */
public final class GroupCalls implements ClientListener {
  private final Vertx vertx;
  private final CoordinationHost host;
  private volatile CoordinationException refusal;

  /** The latest unanswered write to each item. Confined to the client's context. */
  private final Map<Object, Future<Reply>> writes = new HashMap<>();

  /** The outcomes that blocked threads wait for. Confined to the client's context. */
  private final Set<Promise<?>> blocking = new LinkedHashSet<>();

  public GroupCalls(Vertx vertx, CoordinationHost host) {
    this.vertx = vertx;
    this.host = host;
  }

  /** Refuses all later calls. */
  public void close() {
    refusal = new CoordinationException(Reason.CLOSED, "this node has left the cluster");
  }

  /** Returns why calls are refused, or null. */
  public CoordinationException refusal() {
    return refusal;
  }

  String cluster() {
    return host.options().getClusterName();
  }

  /** Runs an action on the client's context, and completes on the caller's. */
  public <T> Future<T> call(long bytes, Function<CoordinationClient, Future<T>> action) {
    return refusal == null ? host.call(vertx.getOrCreateContext(), bytes, action) : failed(refusal);
  }

  <T> Future<T> failed(Throwable cause) {
    return CallerFutures.bind(Future.failedFuture(cause));
  }

  /** Writes an item; {@code item} is a value that identifies it. */
  Future<Reply> write(Object item, long bytes, Op.Data op) {
    return call(bytes, client -> track(item, client.submit(op)));
  }

  /**
   * Writes an item, and then the operation that {@code next} derives from the reply, if any. That
   * is dropped after a later write to the item, which it would otherwise overtake.
   *
   * @param next called on the client's context, where its future must complete
   */
  Future<Reply> write(
      Object item,
      long bytes,
      Op.Data op,
      BiFunction<CoordinationClient, Reply, Future<Op.Data>> next) {
    return call(
        bytes,
        client -> {
          Promise<Reply> outcome = Promise.promise();
          Future<Reply> first = client.submit(op);
          Future<Reply> own = track(item, outcome.future());
          first
              .compose(reply -> next.apply(client, reply))
              .compose(
                  second ->
                      second != null && writes.get(item) == own ? client.submit(second) : first)
              .onComplete(outcome);
          return own;
        });
  }

  private Future<Reply> track(Object item, Future<Reply> reply) {
    writes.put(item, reply);
    reply.onComplete(done -> writes.remove(item, reply));
    return reply;
  }

  /** Reads after the writes to some items; {@code check} throws if a name is invalid. */
  <T> Future<Page<T>> read(List<?> items, long bytes, Runnable check, Query<T> query) {
    return call(
        bytes,
        client -> {
          check.run();
          return Future.join(items.stream().map(writes::get).filter(Objects::nonNull).toList())
              .transform(written -> client.readAll(Consistency.LINEARIZABLE, query));
        });
  }

  /**
   * Runs code of the application's classes on a private worker, because it may block and the
   * caller's threads may be waiting or gone. Completes on the client's context.
   */
  <T> Future<T> offload(ClassLoader loader, Supplier<T> code) {
    Callable<T> task =
        () -> {
          Thread thread = Thread.currentThread();
          ClassLoader before = thread.getContextClassLoader();
          thread.setContextClassLoader(loader);
          try {
            return code.get();
          } finally {
            thread.setContextClassLoader(before);
          }
        };
    return host.adopt(host.vertx().executeBlocking(task, false));
  }

  /** Runs an action on the client's context, and blocks for up to {@code callTimeoutMs}. */
  <T> T await(Function<CoordinationClient, Future<T>> action) {
    Context current = Vertx.currentContext();
    if (current != null && current.owner() == host.vertx()) {
      throw new IllegalStateException(
          "a synchronous map would block the cluster manager's event loop: use it on another thread");
    }
    if (refusal != null) {
      throw refusal;
    }
    long timeoutMs = host.options().getCallTimeoutMs();
    try {
      return host.run(client -> untilSuspended(client, action))
          .toCompletionStage()
          .toCompletableFuture()
          .get(timeoutMs, MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new VertxException(e.getCause());
    } catch (TimeoutException e) {
      throw new CoordinationException(
          Reason.OUTCOME_UNKNOWN,
          format("no answer within %d ms: check that a quorum of the voters is running", timeoutMs),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CoordinationException(
          Reason.OUTCOME_UNKNOWN, "interrupted while waiting for the group", e);
    }
  }

  /**
   * Vert.x HA holds its monitor during a blocking call. If that outlasted the session, HA would
   * stop its verticles long after other nodes have started them.
   */
  private <T> Future<T> untilSuspended(
      CoordinationClient client, Function<CoordinationClient, Future<T>> action) {
    if (client.isSuspended()) {
      return Future.failedFuture(suspension(Reason.UNAVAILABLE));
    }
    Promise<T> outcome = Promise.promise();
    action.apply(client).onComplete(outcome::tryComplete, outcome::tryFail);
    blocking.add(outcome);
    return outcome.future().andThen(done -> blocking.remove(outcome));
  }

  @Override
  public void suspended() {
    List.copyOf(blocking).forEach(outcome -> outcome.tryFail(suspension(Reason.OUTCOME_UNKNOWN)));
  }

  private static CoordinationException suspension(Reason reason) {
    return new CoordinationException(
        reason, "this node is suspended: check that it can reach a quorum of the voters");
  }
}
