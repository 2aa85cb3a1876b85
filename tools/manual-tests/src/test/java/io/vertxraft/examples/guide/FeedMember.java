package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.TaskOptions;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.spi.DelegatingGroupStorage;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftStorage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** A process that delivers numbered items in their order per key, with an API for the test. */
final class FeedMember {
  static final int KEYS = 500;
  static final int CONCURRENCY = 64;

  /** A result that is repeated or out of order fails its task, which the test then waits for. */
  record Feed(
      StateValue<Integer> posted,
      StateValue<Integer> delivered,
      StateMap<Integer, Integer> nextByKey,
      StateMap<Long, String> receipts,
      StateMap<Long, String> filler) {}

  /** Enqueues the items up to a number that are not enqueued yet. */
  record Post(int until) implements Write<Void> {}

  record Deliver(int item) {}

  record Delivered(int item, String receipt) implements Write<Void> {}

  record Fill(int chars) implements Write<Void> {}

  record Clear(boolean isFiller) implements Write<Void> {}

  record Slow() implements Write<Void> {}

  record Count() implements Query<Integer> {}

  private static final RaftModel<Feed> MODEL =
      RaftModel.transactional(Feed.class)
          .task("deliver", Deliver.class)
          .writeVoid("post", Post.class, FeedMember::post)
          .writeVoid("delivered", Delivered.class, FeedMember::delivered)
          .writeVoid(
              "fill",
              Fill.class,
              (s, w, ctx) -> s.filler().put(ctx.revision(), "x".repeat(w.chars())))
          .writeVoid(
              "clear",
              Clear.class,
              (s, w, ctx) -> (w.isFiller() ? s.filler() : s.receipts()).clear())
          .writeVoid(
              "slow",
              Slow.class,
              (s, w, ctx) -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(18)))
          .query("count", Count.class, (s, q) -> s.delivered().getOrDefault(0));

  private final RaftApp<Feed> app;

  private FeedMember(RaftApp<Feed> app) {
    this.app = app;
  }

  private static void post(Feed state, Post write, WriteContext context) {
    for (int item = state.posted().getOrDefault(0); item < write.until(); item++) {
      context.enqueue(new Deliver(item), new TaskOptions().setKey("key " + item % KEYS));
    }
    state.posted().merge(write.until(), Math::max);
  }

  private static void delivered(Feed state, Delivered write, WriteContext context) {
    if (state.nextByKey().merge(write.item() % KEYS, 1, Integer::sum) != write.item() / KEYS + 1) {
      throw new CommandRefusedException("OUT_OF_ORDER", "item " + write.item());
    }
    state.delivered().merge(1, Integer::sum);
    if (!write.receipt().isEmpty()) {
      state.receipts().put(context.revision(), write.receipt());
    }
  }

  /** Returns a storage whose volume allows no more than the heap, so that a test can fill it. */
  private static RaftStorage onSmallVolume(String directory) {
    RaftStorage storage = LevelDbStorage.create(new LevelDbOptions().setDirectory(directory));
    return new RaftStorage() {
      @Override
      public Future<GroupStorage> open(GroupIdentity identity, Executor context) {
        return storage
            .open(identity, context)
            .map(
                opened ->
                    new DelegatingGroupStorage(opened) {
                      @Override
                      public long volumeBytes() {
                        return 1L << 30;
                      }
                    });
      }

      @Override
      public Future<Void> close() {
        return storage.close();
      }
    };
  }

  /** Arguments: the options as JSON, the port of the API, and that of the receiver. */
  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    JsonObject options = new JsonObject(args[0]);
    RaftApp<Feed> app =
        new RaftApp<>(
            MODEL,
            new RaftAppOptions(options),
            onSmallVolume(options.getString("data")),
            GrpcTransport.create(
                vertx, new GrpcTransportOptions(options.getJsonObject("transport"))));
    HttpClient client = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(4 * CONCURRENCY));
    app.worker(
        Deliver.class,
        new WorkerOptions().setConcurrency(CONCURRENCY).setTimeoutMs(600_000),
        task ->
            client
                .request(
                    HttpMethod.GET,
                    Integer.parseInt(args[2]),
                    "127.0.0.1",
                    "/" + task.value().item())
                .compose(request -> request.send().compose(response -> response.body()))
                .map(receipt -> new Delivered(task.value().item(), receipt.toString())));
    vertx.deployVerticle(app).await();
    vertx
        .createHttpServer()
        .requestHandler(new FeedMember(app)::answer)
        .listen(Integer.parseInt(args[1]), "127.0.0.1")
        .await();
  }

  private void answer(HttpServerRequest request) {
    String[] words = request.path().split("/", -1);
    run(words[1], Integer.parseInt(words[2]))
        .onSuccess(result -> request.response().end(Json.encode(result)))
        .onFailure(failure -> request.response().setStatusCode(503).end(failure.toString()));
  }

  private Future<?> run(String command, int number) {
    return switch (command) {
      case "post" -> app.apply(new Post(number));
      case "count" -> app.read(new Count());
      case "leads" -> app.node().status().map(status -> status.isLeaderReady());
      case "transfer" -> app.node().transferLeadership();
      case "fill" -> fill(number);
      case "clear" -> app.apply(new Clear(number == 1));
      case "slow" ->
          Future.join(IntStream.range(0, number).mapToObj(i -> app.apply(new Slow())).toList())
              .otherwiseEmpty()
              .mapEmpty();
      default -> Future.failedFuture("no command " + command);
    };
  }

  private Future<Void> fill(int chars) {
    return app.apply(new Fill(chars))
        .compose(
            stored -> fill(chars),
            failure ->
                failure instanceof Rejected full && full.reason() == Rejected.Reason.STATE_FULL
                    ? Future.succeededFuture()
                    : Future.failedFuture(failure));
  }
}
