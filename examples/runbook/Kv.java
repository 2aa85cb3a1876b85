import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertxraft.GracefulStop;
import io.vertxraft.app.*;

/** The RaftApp of the runbook's practice group. Its argument is the port for its keys. */
public class Kv {
  record Put(String key, String value) implements Write<Boolean> {}

  record Get(String key) implements Query<String> {}

  record Store(StateMap<String, String> values) {
    /** Returns whether the key is new. */
    boolean put(Put put, WriteContext ctx) {
      boolean isNew = !values.containsKey(put.key());
      values.put(put.key(), put.value());
      return isNew;
    }
  }

  public static void main(String[] args) {
    var app =
        new RaftApp<>(
            RaftModel.transactional(Store.class)
                .write("put", Put.class, Store::put)
                .query("get", Get.class, (s, get) -> s.values.get(get.key())));
    var vertx = Vertx.vertx();
    var routes = Router.router(vertx);
    routes
        .put("/kv/:key")
        .respond(
            r ->
                r.request()
                    .body()
                    .compose(value -> app.apply(new Put(r.pathParam("key"), value.toString()))));
    routes.get("/kv/:key").respond(r -> app.read(new Get(r.pathParam("key"))));
    routes.route().failureHandler(HttpFailures::respond);
    var server = vertx.createHttpServer().requestHandler(routes);
    GracefulStop.install(vertx, server);
    vertx
        .deployVerticle(app)
        .compose(id -> server.listen(Integer.parseInt(args[0]), "127.0.0.1"))
        .onFailure(
            e -> {
              e.printStackTrace();
              System.exit(1);
            });
  }
}
