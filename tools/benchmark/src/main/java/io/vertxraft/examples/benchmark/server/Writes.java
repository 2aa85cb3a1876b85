package io.vertxraft.examples.benchmark.server;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertxraft.examples.harness.LoadDriver;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongToIntFunction;

/**
 * Writes to key-value servers. Each write is retried on the next member until it is acknowledged,
 * and its latency is measured from its scheduled time.
 */
final class Writes {
  static final int CONNECTIONS_MAX = 256;

  private static final Duration RETRY_TIME_MAX = Duration.ofMinutes(2);

  private final Context context;
  private final HttpClient client;
  private final List<Integer> ports;
  private final int valueBytes;
  private final Duration timeout;
  private final Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
  private final AtomicInteger failed = new AtomicInteger();
  private LoadDriver steady;

  /** The index of the port that accepted the last write, which is tried first. */
  private int preferred;

  /** A write of the steady load, with times from {@link System#nanoTime}. */
  record Acknowledged(int key, long due, long at) {}

  /**
   * Creates a load without starting it.
   *
   * @param ports the members' HTTP ports
   * @param timeout the limit of one attempt
   */
  Writes(Vertx vertx, List<Integer> ports, int valueBytes, Duration timeout) {
    this.context = vertx.getOrCreateContext();
    this.ports = List.copyOf(ports);
    this.valueBytes = valueBytes;
    this.timeout = timeout;
    this.client =
        vertx.createHttpClient(
            new HttpClientOptions(), new PoolOptions().setHttp1MaxSize(CONNECTIONS_MAX));
  }

  /** Returns the resource of a key; all have the same length. */
  static String path(int key) {
    return String.format(Locale.ROOT, "/kv/key%09d", key);
  }

  /** Returns the value of a key: its number, and padding. */
  Buffer value(int key) {
    return Buffer.buffer(new byte[valueBytes]).setInt(0, key);
  }

  /** Writes the keys from 0 on, {@code window} at a time, until all are acknowledged. */
  void fill(int keys, int window) {
    driver(window, (number, due) -> write((int) number)).run(keys).join();
  }

  /** Writes until {@link #stop}, at a rate or, with 0, as fast as possible. */
  void start(int writesPerSecond, int window, LongToIntFunction keys) {
    LoadDriver.Operation recorded =
        (number, due) -> {
          int key = keys.applyAsInt(number);
          return write(key)
              .thenRun(() -> acknowledged.add(new Acknowledged(key, due, System.nanoTime())));
        };
    steady = driver(window, recorded).start(writesPerSecond);
  }

  /** Waits until no write is in flight. */
  void stop() {
    steady.stop().join();
  }

  private LoadDriver driver(int window, LoadDriver.Operation operation) {
    return new LoadDriver(task -> context.runOnContext(v -> task.run()), window, operation);
  }

  private CompletableFuture<Void> write(int key) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    attempt(key, preferred, System.nanoTime() + RETRY_TIME_MAX.toNanos(), done);
    return done;
  }

  private void attempt(int key, int member, long deadline, CompletableFuture<Void> done) {
    RequestOptions put =
        new RequestOptions()
            .setMethod(HttpMethod.PUT)
            .setHost("127.0.0.1")
            .setPort(ports.get(member))
            .setURI(path(key))
            .setIdleTimeout(timeout.toMillis());
    client
        .request(put)
        .compose(request -> request.send(value(key)))
        .compose(response -> response.end().map(response.statusCode()))
        .onComplete(
            (status, failure) -> {
              if (failure == null && status == 200) {
                preferred = member;
                done.complete(null);
              } else if (System.nanoTime() - deadline > 0) {
                String why = "no write is served after " + RETRY_TIME_MAX.toSeconds() + " s";
                done.completeExceptionally(new IllegalStateException(why, failure));
              } else {
                failed.incrementAndGet();
                int next = (member + 1) % ports.size();
                context.owner().setTimer(1, timer -> attempt(key, next, deadline, done));
              }
            });
  }

  /** Returns the number of attempts that were retried. */
  int failed() {
    return failed.get();
  }

  /** Returns the writes of the steady load, in the order of their acknowledgement. */
  List<Acknowledged> acknowledged() {
    return List.copyOf(acknowledged);
  }
}
