package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConsoleTablesTest {
  private static final String LOCKS = "/raft/api/v1/tables/locks";

  private static ConsoleServer serving(ConsoleTable table) {
    return ConsoleServer.healthy(
        b -> b.options(ConsoleServer.quick()).table("Coordination", table));
  }

  private static List<String> locks(JsonObject page) {
    return page.getJsonArray("rows").stream()
        .map(row -> ((JsonObject) row).getJsonObject("values").getString("lock"))
        .toList();
  }

  private static JsonArray actions(JsonObject page, int row) {
    return page.getJsonArray("rows").getJsonObject(row).getJsonArray("actions");
  }

  @Test
  void rows_are_filtered_and_paged_and_bad_requests_are_explained() {
    LocksTable table = new LocksTable().with("a", "Ann").with("b", "bob").with("c", "anna");
    try (ConsoleServer server = serving(table)) {
      JsonObject first = server.get(LOCKS + "?filter=ANN&limit=1").json();
      assertThat(locks(first)).containsExactly("a");
      assertThat(first.getLong("total")).isEqualTo(2);
      assertThat(actions(first, 0)).as("actions are disabled").isEmpty();
      JsonObject last = server.get(LOCKS + "?filter=ANN&offset=" + first.getLong("next")).json();
      assertThat(locks(last)).containsExactly("c");
      assertThat(last.getValue("next")).isNull();

      JsonArray listed = server.get("/raft/api/v1/tables").json().getJsonArray("tables");
      assertThat(listed.getJsonObject(0).getString("tab")).isEqualTo("Coordination");
      assertThat(server.get("/raft/api/v1/capabilities").json().getJsonArray("tables"))
          .isEqualTo(listed);

      assertThat(server.get(LOCKS + "?limit=1001").body()).contains("must be 1 to 1000");
      assertThat(server.get(LOCKS + "?filter=" + "x".repeat(201)).status()).isEqualTo(400);
      assertThat(server.get(LOCKS + "s").body()).contains("this console has locks");
    }
  }

  @Test
  void a_row_action_has_a_dry_run_and_is_audited() {
    LocksTable table = new LocksTable().with("a", "ann").with("b", null);
    try (ConsoleServer server =
        ConsoleServer.healthy(
            b ->
                b.options(ConsoleServer.quick())
                    .enableActions((request, action) -> Future.succeededFuture("root"))
                    .table("Coordination", table))) {
      JsonObject page = server.get(LOCKS).json();
      assertThat(actions(page, 0)).containsExactly("release");
      assertThat(actions(page, 1)).isEmpty();

      String body = "{\"lock\":\"a\"}";
      assertThat(server.send(server.action("release?dryRun=true"), body).body())
          .contains("releases a");
      assertThat(locks(server.get(LOCKS).json())).containsExactly("a", "b");
      assertThat(server.send(server.action("release"), body).status()).isEqualTo(200);
      assertThat(locks(server.get(LOCKS).json())).containsExactly("b");
      assertThat(server.get("/raft/api/v1/audit").body()).contains("Released a.", "root");
    }
  }

  @Test
  void a_page_ends_at_the_size_limit() {
    LocksTable table = new LocksTable();
    IntStream.range(0, 5).forEach(i -> table.with("l" + i, "x".repeat(600_000)));
    try (ConsoleServer server = serving(table)) {
      JsonObject page = server.get(LOCKS).json();
      assertThat(locks(page)).containsExactly("l0", "l1");
      assertThat(page.getLong("next")).isEqualTo(2);
    }
  }

  @Test
  void pending_requests_are_bounded_and_failures_are_reported() {
    Promise<ConsoleTable.Page> answer = Promise.promise();
    AtomicInteger asked = new AtomicInteger();
    LocksTable table =
        new LocksTable() {
          @Override
          public Future<Page> rows(Query query) {
            asked.incrementAndGet();
            return answer.future();
          }
        };
    try (ConsoleServer server = serving(table)) {
      // Each client has its own connection pool.
      var clients = IntStream.range(0, 16).mapToObj(i -> server.vertx.createHttpClient()).toList();
      List<Future<Integer>> waiting =
          clients.stream()
              .map(c -> c.request(server.to(LOCKS)).compose(r -> r.send()))
              .map(response -> response.map(r -> r.statusCode()))
              .toList();
      Await.until(() -> asked.get() == 16);
      assertThat(server.get(LOCKS).body()).contains("16 table requests are pending");

      answer.fail("no leader");
      waiting.forEach(status -> assertThat(status.await()).isEqualTo(503));
      assertThat(server.get(LOCKS).body()).contains("the table locks cannot be read: no leader");
      clients.forEach(client -> client.close().await());
    }
  }

  @Test
  void names_are_checked_when_a_table_is_added() {
    LocksTable table = new LocksTable();
    RaftConsoleBuilder builder = RaftConsoleBuilder.ofNode(null, null).table("Locks", table);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.table("Other", table))
        .withMessage("a table named 'locks' already exists");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.action(table.rowActions().get(0)))
        .withMessage("an action named 'release' already exists");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.table(" ", table))
        .withMessageContaining("use 1 to 40 characters");
  }
}
