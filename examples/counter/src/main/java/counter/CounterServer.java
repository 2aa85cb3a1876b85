package counter;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.GracefulStop;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.RaftVerticle;
import io.vertxraft.SessionOptions;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import java.util.List;

/** A counter that is replicated on three servers and tolerates the failure of one. */
public class CounterServer extends VerticleBase {
  private RaftClient client;

  /** The shared state: every member applies the same commands in the same order. */
  static class Counter implements StateMachine {
    private long total;

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return Future.succeededFuture(batch.stream().map(this::add).toList());
    }

    private Buffer add(Command command) {
      total += command.payload().getInt(0);
      return Buffer.buffer().appendLong(total);
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      return Future.succeededFuture(Buffer.buffer().appendLong(total));
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return writer.write(Buffer.buffer().appendLong(total));
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader.load(state -> total = state.getLong(0));
    }

    long total() {
      return total;
    }
  }

  /** Starts the member that is named: {@code java -jar target/counter.jar n1}. */
  public static void main(String[] args) {
    Launcher.launch(new CounterServer(), args);
  }

  /** Deploys the member. What a verticle creates is closed with it, so there is no stop method. */
  @Override
  public Future<?> start() {
    String id = config().getString("nodeId");
    RaftOptions options = new RaftOptions(config().getJsonObject("raft")).setNodeId(id);
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(config().getString("directory")));
    RaftVerticle raft =
        new RaftVerticle(options, Counter::new, storage, GrpcTransport.create(vertx));
    return vertx.deployVerticle(raft).compose(deployed -> serve(raft.node()));
  }

  private Future<?> serve(RaftNode node) {
    // A client retries through a failover, and its session applies each command only once.
    client = node.client(new SessionOptions());
    node.advertise(RaftStatus.CONSOLE_URL, config().getString("url") + "/raft/");
    Router router = Router.router(vertx);
    router.route("/raft/*").subRouter(RaftConsole.create(vertx, node).router());
    router.route().handler(routing -> answer(routing.request()));
    HttpServer http = vertx.createHttpServer().requestHandler(router);
    // On SIGTERM or Ctrl-C, transfers leadership and finishes the requests before the member stops.
    GracefulStop.install(vertx, http);
    return http.listen(config().getInteger("httpPort"), config().getString("httpHost"));
  }

  /** {@code curl -d 5 localhost:8101} adds 5, {@code curl localhost:8102} returns the total. */
  private void answer(HttpServerRequest request) {
    Future<Buffer> total =
        request.method() == HttpMethod.POST
            ? request
                .body()
                .map(body -> Buffer.buffer().appendInt(Integer.parseInt(body.toString().trim())))
                .compose(client::apply)
            : client.read(Consistency.LINEARIZABLE, Buffer.buffer());
    total
        .onSuccess(bytes -> request.response().end(bytes.getLong(0) + "\n"))
        .onFailure(cause -> fail(request, cause));
  }

  /** A read or a rejected write has changed nothing. Any other write may still be applied. */
  private static void fail(HttpServerRequest request, Throwable cause) {
    String why = cause.getMessage() + "\n";
    if (cause instanceof NumberFormatException) {
      request.response().setStatusCode(400).end("the body must be an integer\n");
    } else if (request.method() != HttpMethod.POST || cause instanceof RaftException.Rejected) {
      request.response().setStatusCode(503).end("safe to retry: " + why);
    } else {
      request.response().setStatusCode(504).end("outcome unknown, a retry may add twice: " + why);
    }
  }
}
