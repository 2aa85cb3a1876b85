package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.Codec;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.RaftException;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.RaftVerticle;
import io.vertxraft.ReplicaResult;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedCommands;
import io.vertxraft.examples.guide.Accounts.Payment;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import java.util.stream.Stream;

/** One member of {@link Accounts} as a process, with an HTTP interface for the test. */
final class AccountsServer<C> {
  static final long AMOUNT = 10;
  static final long FEE = 3;

  private static final String ACCOUNT = "ana";
  private static final Codec<Long> BALANCE = Codec.json(Long.class);

  private final AccountsRelease<C> release;
  private final RaftNode node;
  private final TypedCommands<C, Long> payments;

  private AccountsServer(AccountsRelease<C> release, RaftNode node) {
    this.release = release;
    this.node = node;
    this.payments = node.typed(release.commands(), BALANCE);
  }

  /** Arguments: release, node id, members, HTTP port, data directory. */
  public static void main(String[] args) {
    RaftOptions options =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setNodeId(args[1])
            .setMembers(Stream.of(args[2].split(",")).map(Member::parse).toList())
            .setReplicaCheckIntervalMs(500)
            .setSnapshots(new SnapshotOptions().setEntries(200).setRetainEntries(10));
    start(
        AccountsRelease.of(AccountsRelease.Name.valueOf(args[0])),
        options,
        Integer.parseInt(args[3]),
        args[4]);
  }

  private static <C> void start(
      AccountsRelease<C> release, RaftOptions options, int port, String directory) {
    Vertx vertx = Vertx.vertx();
    RaftVerticle raft =
        new RaftVerticle(
            options,
            StateMachine.typed(release.commands(), BALANCE, release.stateMachine()),
            LevelDbStorage.create(new LevelDbOptions().setDirectory(directory)),
            GrpcTransport.create(vertx));
    vertx.deployVerticle(raft).await();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> raft.node().close().await()));
    AccountsServer<C> server = new AccountsServer<>(release, raft.node());
    vertx
        .createHttpServer()
        .requestHandler(
            request ->
                server
                    .answer(request.path())
                    .map(result -> JsonObject.of("outcome", "OK", "result", result))
                    .otherwise(AccountsServer::failure)
                    .onSuccess(json -> request.response().end(json.encode())))
        .listen(port, "127.0.0.1")
        .await();
  }

  private Future<?> answer(String path) {
    return switch (path) {
      case "/pay" -> payments.apply(command(null));
      case "/pay-with-fee" -> payments.apply(command(FEE));
      case "/balance" -> payments.read(Consistency.LINEARIZABLE, command(null));
      case "/check" ->
          node.checkReplicas()
              .map(all -> new JsonArray(all.stream().map(ReplicaResult::toJson).toList()));
      default -> node.status().map(RaftStatus::toJson);
    };
  }

  private C command(Long fee) {
    return release.command().apply(new Payment(ACCOUNT, AMOUNT, fee));
  }

  private static JsonObject failure(Throwable cause) {
    String outcome =
        cause instanceof RaftException.Rejected rejected ? rejected.reason().name() : "UNKNOWN";
    return JsonObject.of("outcome", outcome, "error", cause.toString());
  }
}
