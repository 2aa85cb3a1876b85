package io.vertxraft.cluster;

import static io.vertxraft.cluster.Outcomes.await;
import static io.vertxraft.tools.harness.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The sender learns of a body that a codec refuses, as it does without the cluster manager. */
class UnsendableMessageTest extends ClusterTestBase {
  private final TestNode node = node();
  private final EventBus bus = node.vertx.eventBus();
  private final JsonObject refused = new JsonObject().put("due", LocalDate.of(2030, 1, 1));

  @Test
  void aConsumerCanFailTheRequestWhoseReplyIsRefused() {
    await(
        bus.consumer(
                "invoices",
                message ->
                    message.fail(500, "caught " + catchThrowable(() -> message.reply(refused))))
            .completion());

    await(node.consume("ping").completion());

    for (TestNode caller : List.of(node, node())) {
      // Vert.x encodes a message later if it has no connection yet.
      caller.request("ping");
      assertThatThrownBy(() -> await(caller.vertx.eventBus().request("invoices", 1)))
          .hasMessageContainingAll("caught", "LocalDate");
    }
  }

  @Test
  void theCallThrowsAndTheContextKeepsItsExceptionHandler() {
    await(node.consume("invoices").completion());
    node.request("invoices");
    List<Throwable> reported = new CopyOnWriteArrayList<>();
    Handler<Throwable> own = reported::add;
    Context context = node.vertx.getOrCreateContext().exceptionHandler(own);
    Promise<Throwable> onContext = Promise.promise();

    context.runOnContext(
        now -> onContext.complete(catchThrowable(() -> bus.request("invoices", refused))));

    assertThat(await(onContext.future())).hasMessageContaining("LocalDate");
    assertThatThrownBy(() -> bus.send("invoices", refused)).hasMessageContaining("LocalDate");
    RuntimeException other = new IllegalStateException("of a handler");
    context.runOnContext(
        now -> {
          throw other;
        });
    until("the report", () -> !reported.isEmpty());
    assertThat(reported).containsExactly(other);
  }
}
