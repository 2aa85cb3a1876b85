import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertxraft.GracefulStop;
import io.vertxraft.app.HttpFailures;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;

public class Bank {
  record Deposit(String account, long amount) implements Write<Long> {}

  record Balance(String account) implements Query<Long> {}

  record Accounts(StateMap<String, Long> balances) {}

  static final RaftModel<Accounts> BANK =
      RaftModel.transactional(Accounts.class)
          .write(
              "deposit",
              Deposit.class,
              (s, d, ctx) -> s.balances().merge(d.account(), d.amount(), Long::sum))
          .query("balance", Balance.class, (s, q) -> s.balances().getOrDefault(q.account(), 0L));

  public static void main(String[] args) {
    var vertx = Vertx.vertx();
    var bank = new RaftApp<>(BANK); // reads the RAFT_ environment variables
    var http = Router.router(vertx);
    http.post("/:id/:n")
        .respond(r -> bank.apply(new Deposit(r.pathParam("id"), Long.parseLong(r.pathParam("n")))));
    http.get("/:id").respond(r -> bank.read(new Balance(r.pathParam("id"))));
    http.route()
        .failureHandler(HttpFailures::respond)
        .failureHandler(r -> r.response().setStatusCode(400).end());
    var server = vertx.createHttpServer().requestHandler(http);
    GracefulStop.install(vertx, server); // finishes requests on SIGTERM
    vertx
        .deployVerticle(bank)
        .compose(id -> server.listen(Integer.parseInt(args[0]), "127.0.0.1"))
        .onFailure(
            e -> {
              e.printStackTrace();
              System.exit(1);
            });
  }
}
