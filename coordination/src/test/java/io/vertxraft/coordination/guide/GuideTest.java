package io.vertxraft.coordination.guide;

import static io.vertxraft.coordination.Outcomes.result;
import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.tools.harness.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.Codec;
import io.vertxraft.Consistency;
import io.vertxraft.GracefulStop;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationMap;
import io.vertxraft.coordination.CoordinationMode;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.client.Administration;
import io.vertxraft.coordination.impl.codec.Query;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** The guide shows the code in this package, and that code works. */
class GuideTest {
  private static final Path SOURCES = Path.of("src/test/java/io/vertxraft/coordination/guide");

  private static String page(String name) throws IOException {
    return Files.readString(Path.of("../docs/guide").resolve(name));
  }

  @Test
  void theGuideShowsEveryExampleAndEveryError() throws IOException {
    String guide = page("coordination.md");

    for (String name :
        List.of("Invoices", "Mailer", "Billing", "OrderNumbers", "Services", "Reports")) {
      String code = Files.readString(SOURCES.resolve(name + ".java"));
      String shown = code.substring(code.indexOf("\n\n", code.lastIndexOf("\nimport ")) + 2);
      assertThat(guide).contains("```java\n" + shown + "```");
    }
    for (CoordinationException.Reason reason : CoordinationException.Reason.values()) {
      assertThat(page("coordination-setup.md")).contains("\n| `" + reason + "` |");
    }
  }

  @Test
  void theReferenceHasEveryOptionWithItsDefault() throws IOException {
    String page = page("options.md");
    String section =
        page.substring(page.indexOf("\n## CoordinationOptions\n") + 1).split("\n## ", 2)[0];

    for (Map.Entry<String, Object> option : new CoordinationOptions().toJson()) {
      String shown = option.getValue() instanceof String text ? "`" + text + "`" : "–";
      if (option.getValue() instanceof Long number) {
        shown = format("%,d", number);
      }
      assertThat(section).contains("\n| `" + option.getKey() + "` | " + shown + " |");
    }
  }

  @Test
  void theExamplesWork() {
    Vertx vertx = Vertx.vertx();
    try {
      Coordination coordination =
          Coordination.create(
              vertx, new CoordinationOptions().setMode(CoordinationMode.DEVELOPMENT));
      Map<String, Long> seen = new ConcurrentHashMap<>();
      vertx.eventBus().<Long>consumer("outbox.flush", token -> seen.put("mailer", token.body()));
      Prices prices = new Prices(coordination);
      prices.mirror("te", seen);
      Invoices.Store store =
          (id, text, token) -> Future.succeededFuture(seen.put("invoice", token)).mapEmpty();

      result(coordination.whenReady());
      result(Invoices.update(coordination, store, "42", "paid"));
      result(Mailer.offer(coordination));
      result(Billing.join(coordination, token -> seen.put("billing", token), () -> {}));
      result(prices.offerForAMinute("tea", 200));
      result(prices.raise("tea", 50));
      result(Reports.schedule(coordination, (time, token) -> Future.succeededFuture()));

      assertThat(result(OrderNumbers.next(coordination))).isEqualTo("order-1");
      until(() -> seen.size() == 4 && seen.get("tea") == 250);
      Administration admin = new Administration(result(coordination.voter()));
      Query.Jobs jobs = new Query.Jobs("default", "report");
      until(() -> result(admin.readAll(Consistency.LINEARIZABLE, jobs)).first() != null);

      CoordinationMap<String, String> services =
          coordination.map("services", Codec.string(), Codec.string());
      Services.announce(vertx, coordination, "a", "host:1");
      until(() -> "host:1".equals(result(services.get("a"))));
      result(GracefulStop.of(vertx).setDelayMs(0).withdraw());
      assertThat(result(services.keys())).isEmpty();
    } finally {
      result(vertx.close());
    }
  }
}
