package io.vertxraft.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page tells reports of outages as the interface gives them. */
@BrowserTest
class OutagesTest {
  private static final String HOSTILE = "<img src=x onerror=document.title='hacked'>";

  private static JsonObject event(String type, String nodeId, String role, long timeMs) {
    return new JsonObject()
        .put("type", type)
        .put("nodeId", nodeId)
        .put("role", role)
        .put("term", 8)
        .put("timeMs", timeMs)
        .put("cause", "leader n3 fell silent");
  }

  private static JsonObject sentence(String text, long atMs) {
    return new JsonObject().put("text", text).put("atMs", atMs);
  }

  private static JsonObject outage(String id, long fromMs) {
    return new JsonObject()
        .put("id", id)
        .put("kind", "NO_LEADER")
        .put("fromMs", fromMs)
        .put("toMs", fromMs + 630)
        .put("durationMs", 630)
        .put("headline", "No writes for 630 ms: n3, the leader of term 7, was paused")
        .put(
            "sentences",
            new JsonArray()
                .add(sentence("No writes for 630 ms: n3, the leader of term 7, was paused", fromMs))
                .add(sentence("n1 detected the failure first, after 600 ms", fromMs + 600))
                .add(sentence("It ran " + HOSTILE, fromMs + 620)))
        .put(
            "events",
            new JsonArray()
                .add(event("PAUSED", "n3", "LEADER", fromMs + 500).put("durationMs", 480))
                .add(event("ROLE_CHANGED", "n1", "CANDIDATE", fromMs + 600))
                .add(event("LEADER_READY", "n1", "LEADER", fromMs + 630)));
  }

  /** Has the member tell two outages, the newer one of the moment when it is first asked. */
  private static void tells(Page page) {
    AtomicLong askedMs = new AtomicLong();
    page.route(
        "**/api/v1/outages",
        route -> {
          askedMs.compareAndSet(0, System.currentTimeMillis() - 630);
          JsonArray outages =
              new JsonArray()
                  .add(outage("outage-8-new", askedMs.get()))
                  .add(outage("outage-7-old", askedMs.get() - 86_400_000));
          answer(route, new JsonObject().put("outages", outages));
        });
  }

  private static void answer(Route route, JsonObject body) {
    route.fulfill(
        new Route.FulfillOptions().setContentType("application/json").setBody(body.encode()));
  }

  @Test
  void a_past_incident_is_labelled_and_its_timestamps_lead_to_the_history(
      Visitor visitor, PageServer server) {
    tells(visitor.page());
    visitor.opens(server.preview("healthy", 3));
    Locator tile = visitor.at("#figures [data-key=incident]");
    assertThat(tile).containsText("Last incident630 msNo writes, ended");
    assertThat(visitor.at("#banner")).not().containsText("No writes");

    tile.click();
    Locator report = visitor.at("#outages-report");
    assertThat(report).containsText("n1 detected the failure first, after 600 ms.");
    assertThat(report.locator(".outage-lanes .lane-name")).hasCount(3);
    assertThat(report.locator(".outage-lanes .tick-mark")).hasCount(3);
    assertThat(report.locator("img")).hasCount(0);
    visitor.inspects("incidents");
    report.locator(".story button").last().click();
    assertThat(visitor.at("#banner .meta")).containsText("Status at");

    visitor.at("#outages-list [data-key=outage-7-old] a").click();
    assertThat(visitor.at("#outages-list [data-key=outage-7-old] a"))
        .hasAttribute("aria-current", "true");
    report.locator(".story button").first().click();
    assertThat(visitor.at(".banner-state")).hasText("No longer recorded");
    assertThat(report).isVisible();
  }

  @Test
  void an_old_link_opens_the_report_instead_of_another_status(Visitor visitor, PageServer server) {
    tells(visitor.page());
    visitor
        .page()
        .route(
            "**/api/v1/history?at=*",
            route -> {
              JsonObject oldest = new JsonObject(route.fetch().text());
              answer(route, oldest.put("outageId", "outage-7-old"));
            });
    visitor.opens(server.preview("healthy", 3));
    visitor.opens(server.preview("healthy", 3) + "#at=1700000000000");

    assertThat(visitor.at(".banner-state")).hasText("No longer recorded");
    assertThat(visitor.at("#outages-list [data-key=outage-7-old] a"))
        .hasAttribute("aria-current", "true");
    assertThat(visitor.at("#nodes")).isHidden();
    visitor.opensTab("Overview");
    assertThat(visitor.at(".banner-state")).hasText("Healthy");
  }

  @Test
  void a_report_is_saved_as_a_file_that_opens_anywhere(
      Visitor visitor, PageServer server, @TempDir Path directory) throws IOException {
    tells(visitor.page());
    visitor.opens(server.preview("healthy", 3) + "#incidents");

    Download download = visitor.page().waitForDownload(() -> visitor.at("#outages-save").click());
    Path file = directory.resolve(download.suggestedFilename());
    download.saveAs(file);

    assertThat(file.getFileName()).hasToString("outage-8-new.html");
    assertThat(Files.readString(file))
        .contains("n1 detected the failure first, after 600 ms.", "outage-lanes", "--accent")
        .contains("&lt;img src=x")
        .doesNotContain("<script", "<link", "<img", "http-equiv");
  }
}
