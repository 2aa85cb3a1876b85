package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class OrderServiceTest {
  @Test
  void anOrderIsAnsweredWhenItIsApplied(Vertx vertx, VertxTestContext test) {
    int port = FreePorts.next();
    OrderService service =
        new OrderService(
            new HttpServerOptions().setHost("127.0.0.1").setPort(port),
            new RaftOptions()
                .setBootstrap(Bootstrap.AUTO)
                .setNodeId("n1")
                .addMember(new Member("n1", "-", 1)),
            StateMachine.of(Command::payload),
            new MemoryStorage(),
            new LocalNetwork().transport());
    vertx
        .deployVerticle(service)
        .compose(deployed -> service.node().whenReady())
        .compose(ready -> order(vertx, port, "two apples"))
        .onComplete(
            test.succeeding(
                reply ->
                    test.verify(
                        () -> {
                          assertThat(reply).hasToString("two apples");
                          test.completeNow();
                        })));
  }

  private static Future<Buffer> order(Vertx vertx, int port, String order) {
    return vertx
        .createHttpClient()
        .request(HttpMethod.POST, port, "127.0.0.1", "/")
        .compose(request -> request.send(order))
        .compose(response -> response.body());
  }
}
