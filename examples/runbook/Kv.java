import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import io.vertxraft.app.*;
import java.util.*;
import java.util.concurrent.TimeUnit;

/** The RaftApp of the runbook's practice group. Its argument is the port for its keys. */
public class Kv {
  record Put(String key, String value) implements Write<Boolean> {}

  record Get(String key) implements Query<String> {}

  static class Store {
    Map<String, String> values = new TreeMap<>();
  }

  public static void main(String[] args) {
    var app =
        new RaftApp<>(
            RaftModel.json(Store.class, Store::new)
                .write(
                    "put", Put.class, (s, put, ctx) -> s.values.put(put.key(), put.value()) == null)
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
    vertx
        .deployVerticle(app)
        .compose(
            id ->
                vertx.deployVerticle(
                    new VerticleBase() {
                      HttpServer server;

                      public Future<?> start() {
                        server = vertx.createHttpServer().requestHandler(routes);
                        return server.listen(Integer.parseInt(args[0]), "127.0.0.1");
                      }

                      public Future<?> stop() {
                        return server.shutdown(10, TimeUnit.SECONDS);
                      }
                    }))
        .onFailure(
            e -> {
              e.printStackTrace();
              Runtime.getRuntime().halt(1);
            });
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
  }
}
