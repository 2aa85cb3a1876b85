package counter;

import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Single;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.rxjava3.core.AbstractVerticle;
import io.vertx.rxjava3.core.http.HttpServer;
import io.vertx.rxjava3.core.http.HttpServerRequest;
import io.vertx.rxjava3.ext.web.Router;
import io.vertxraft.Command;
import io.vertxraft.CommandStreamException;
import io.vertxraft.Consistency;
import io.vertxraft.GracefulStop;
import io.vertxraft.RaftException;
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
import io.vertxraft.rx.RaftFlowables;
import io.vertxraft.rxjava3.RaftClient;
import io.vertxraft.rxjava3.RaftNode;
import java.util.List;

/** The counter with RxJava: streams of amounts come in, streams of totals and events go out. */
public class RxCounterServer extends AbstractVerticle {
  private RaftNode node;
  private RaftClient client;
  private GracefulStop stop;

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

  /** Starts the member that is named: {@code java -jar target/counter-rx.jar n1}. */
  public static void main(String[] args) {
    Launcher.launch(new RxCounterServer(), args);
  }

  /** Deploys the member. What a verticle creates is closed with it, so there is no stop method. */
  @Override
  public Completable rxStart() {
    String id = config().getString("nodeId");
    RaftOptions options = new RaftOptions(config().getJsonObject("raft")).setNodeId(id);
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(config().getString("directory")));
    GrpcTransport transport = GrpcTransport.create(vertx.getDelegate());
    RaftVerticle raft = new RaftVerticle(options, Counter::new, storage, transport);
    return vertx.rxDeployVerticle(raft).flatMap(deployed -> serve(raft)).ignoreElement();
  }

  private Single<HttpServer> serve(RaftVerticle raft) {
    node = RaftNode.newInstance(raft.node());
    // A client retries through a failover, and its session applies each command only once.
    client = node.client(new SessionOptions());
    raft.node().advertise(RaftStatus.CONSOLE_URL, config().getString("url") + "/raft/");
    RaftConsole console = RaftConsole.create(vertx.getDelegate(), raft.node());
    Router router = Router.router(vertx);
    router.route("/raft/*").subRouter(Router.newInstance(console.router()));
    router.route().handler(routing -> answer(routing.request()));
    HttpServer http = vertx.createHttpServer().requestHandler(router);
    // On SIGTERM or Ctrl-C, transfers leadership and finishes the requests before the member stops.
    stop = GracefulStop.install(vertx.getDelegate(), http.getDelegate());
    return http.rxListen(config().getInteger("httpPort"), config().getString("httpHost"));
  }

  private void answer(HttpServerRequest request) {
    Flowable<String> lines;
    if (request.method() == HttpMethod.POST && request.getParam("amount") != null) {
      lines = add(request.getParam("amount")).map(String::valueOf).toFlowable();
    } else if (request.method() == HttpMethod.POST) {
      lines = addAll(lines(request.toFlowable()));
    } else if (request.path().equals("/events")) {
      stop.addStream(request.getDelegate());
      lines = node.events().toFlowable().map(event -> event.toJson().encode());
    } else {
      lines = total().map(String::valueOf).toFlowable();
    }
    request
        .response()
        .setChunked(true)
        .rxSend(
            lines
                .onErrorReturn(cause -> fail(request, cause))
                .map(line -> Buffer.buffer(line + "\n")))
        .subscribe(() -> {}, cause -> request.connection().close());
  }

  /** Returns the last line of a failed response, and sets the status if that is still possible. */
  private static String fail(HttpServerRequest request, Throwable cause) {
    int status = 504;
    String line = "outcome unknown, a retry may add twice: ";
    if (cause instanceof NumberFormatException) {
      status = 400;
      line = "not an integer; the amounts before it were added: ";
    } else if (request.method() != HttpMethod.POST || cause instanceof RaftException.Rejected) {
      status = 503;
      line = "safe to retry: ";
    } else if (cause instanceof CommandStreamException stream
        && stream.getCause() instanceof RaftException.Rejected
        && stream.sentAfter() == 0) {
      // Commands that were sent after the rejected one might have been applied.
      status = 503;
      line = "safe to retry from amount " + stream.commandNumber() + ": ";
    }
    if (!request.response().headWritten()) {
      request.response().setStatusCode(status);
    }
    return line + cause.getMessage();
  }

  /** {@code curl -X POST localhost:8101?amount=5} adds one amount. */
  private Single<Long> add(String amount) {
    return Single.fromCallable(() -> command(amount))
        .flatMap(client::rxApply)
        .map(total -> total.getLong(0));
  }

  private static Buffer command(String amount) {
    return Buffer.buffer().appendInt(Integer.parseInt(amount.trim()));
  }

  /**
   * {@code seq 100000 | curl -T - -X POST localhost:8101} adds them all, and gets each total. No
   * more amounts are read than the group can take, and no more applied than totals are read.
   */
  private Flowable<String> addAll(Flowable<String> amounts) {
    return amounts
        .map(RxCounterServer::command)
        .compose(RaftFlowables.apply(client.getDelegate(), total -> total.getLong(0)))
        // The response requests only a few lines at a time, which would limit the commands too.
        .rebatchRequests(RaftFlowables.DEFAULT_WINDOW)
        .map(String::valueOf);
  }

  /** Splits the chunks of a request body into lines. */
  private static Flowable<String> lines(Flowable<Buffer> pieces) {
    StringBuilder rest = new StringBuilder();
    return pieces
        .map(Buffer::toString)
        .concatWith(Single.just("\n"))
        .concatMapIterable(
            piece -> {
              int end = rest.append(piece).lastIndexOf("\n") + 1;
              String whole = rest.substring(0, end);
              rest.delete(0, end);
              return whole.lines().filter(line -> !line.isBlank()).toList();
            });
  }

  /** {@code curl localhost:8102} */
  private Single<Long> total() {
    return client.rxRead(Consistency.LINEARIZABLE, Buffer.buffer()).map(total -> total.getLong(0));
  }
}
