package io.vertxraft.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupState;
import io.vertxraft.RaftNode;
import io.vertxraft.console.BusyMember;
import io.vertxraft.console.LocksTable;
import io.vertxraft.console.PreviewGroup;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.console.ScriptedHost;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lists are complete, keep their filters in the URL, and recover from failed requests. */
@BrowserTest
@Tag("extended")
class ListsTest {
  /** The cells whose content is wider than they are, and the table if it scrolls sideways. */
  private static final String CUT_OFF =
      """
      (card) => [...card.querySelectorAll('.scroll, th, td, .link')]
        .filter((part) => part.scrollWidth > part.clientWidth + 1).map((part) => part.textContent)
      """;

  private static String busyMember(PageServer server, String name) {
    RaftConsoleOptions options = new RaftConsoleOptions().setEventsMax(2_000);
    return server.mount(
        name, RaftConsole.create(server.vertx(), BusyMember.withEvents(1_229), options));
  }

  private static String page(PageServer server, String name, ScriptedHost host) {
    return server.mount(name, RaftConsole.builder(server.vertx(), host.host()).build());
  }

  /** Answers matching requests as a proxy does that has lost the member. */
  private static void loses(Visitor visitor, String glob) {
    visitor.expectsAnswer(502);
    visitor.page().route(glob, route -> route.fulfill(new Route.FulfillOptions().setStatus(502)));
  }

  private static void leavesAndReturns(Visitor visitor) {
    visitor.page().reload();
    visitor.opensTab("Incidents").page().goBack();
  }

  @Test
  void the_oldest_event_is_found_after_a_lost_response(Visitor visitor, PageServer server) {
    loses(visitor, "**/api/v1/history");
    visitor.opens(busyMember(server, "old-events") + "#events");
    Locator body = visitor.at("#events-body");
    visitor.at("#events-search").fill("batch 1.");
    assertThat(body).containsText("Older events are not loaded yet: the member responded with");

    visitor.page().unrouteAll();
    assertThat(body).containsText("Select “All” to see 1 match of other kinds.");
    visitor.at("#events-kind").selectOption("all");
    leavesAndReturns(visitor);
    assertThat(body.locator("li")).containsText("batch 1.");
    assertThat(body).containsText("1 of 1,229 events of n1.");
    visitor.at("#events-search").fill("");
    assertThat(body).containsText("The newest 200 are shown.");
  }

  @Test
  void the_oldest_event_of_a_host_is_found(Visitor visitor, PageServer server) {
    JsonArray events = new JsonArray();
    for (int i = 1; i <= 300; i++) {
      events.add(JsonObject.of("sequence", i, "timeMs", i, "text", "batch " + i + "."));
    }
    Route.FulfillOptions answer =
        new Route.FulfillOptions()
            .setContentType("application/json")
            .setBody(JsonObject.of("source", "n1", "events", events).encode());
    visitor.page().route("**/api/v1/events", route -> route.fulfill(answer));
    visitor.opens(page(server, "host-events", new ScriptedHost(10)) + "#events?search=batch+1.");

    assertThat(visitor.at("#host-events li")).containsText("batch 1.");
    assertThat(visitor.at("#host-events")).containsText("1 of 300 events");
  }

  @Test
  void an_index_outside_the_log_shows_its_range(Visitor visitor, PageServer server) {
    visitor.expectsAnswer(410);
    visitor.opens(busyMember(server, "log-range") + "#log");
    Locator body = visitor.at("#log-body");

    visitor.at("#log-from").fill("5000");
    assertThat(body).containsText("no entry 5,000. The log holds entries 1,001 to 1,229.");
    assertThat(body.locator("tbody th").first()).hasText("1,229");
    visitor.at("#log-from").fill("0");
    assertThat(body).containsText("no entry 0. The log holds entries 1,001 to 1,229.");
    visitor.at("#log-newer").click();
    leavesAndReturns(visitor);
    assertThat(body.locator("tbody th").last()).hasText("1,026");
  }

  @Test
  void the_log_recovers_from_a_lost_and_a_delayed_response(Visitor visitor, PageServer server) {
    visitor.page().clock().install();
    loses(visitor, "**/api/v1/log?*");
    visitor.opens(busyMember(server, "log-lost") + "#log");
    Locator body = visitor.at("#log-body");
    assertThat(body).containsText("HTTP 502");

    List<Route> held = visitor.holds("**/api/v1/log?limit=*");
    visitor.page().clock().fastForward(11_000);
    assertThat(body).containsText("has not responded");
    visitor.releases(held);
    assertThat(body.locator("tbody tr")).hasCount(25);
    assertThat(body.locator(".problem")).hasCount(0);
  }

  @Test
  void the_groups_of_a_host_keep_their_filters_and_shrink(Visitor visitor, PageServer server) {
    ScriptedHost host = new ScriptedHost(1_000);
    List<String> ids = IntStream.range(100, 220).mapToObj(i -> "g00" + i).toList();
    ids.forEach(id -> host.set(id, GroupState.DEGRADED, "slow"));
    visitor.opens(page(server, "host-filters", host));
    Locator place = visitor.at("#host-place");
    visitor.at("#host-states [data-state=DEGRADED]").click();
    visitor.at("#host-search").fill("g001");
    visitor.at("#host-node").selectOption("n2");
    leavesAndReturns(visitor);
    assertThat(place).hasText("1 to 50 of 60");

    visitor.at("#host-next").click();
    assertThat(place).hasText("51 to 60 of 60");
    loses(visitor, "**/api/v1/groups?*");
    assertThat(visitor.at("#host-body")).containsText("HTTP 502");
    // The cursor of a scripted host is a position, which must not exceed the list.
    ids.subList(0, 16).forEach(id -> host.set(id, GroupState.ACTIVE, null));
    visitor.page().unrouteAll();
    assertThat(place).hasText("1 to 50 of 50");
  }

  @Test
  void the_groups_of_a_process_keep_their_search_and_shrink(Visitor visitor, PageServer server) {
    List<RaftNode> nodes = new CopyOnWriteArrayList<>();
    IntStream.range(100, 220)
        .forEach(i -> nodes.add(new PreviewGroup("shard-" + i, "healthy", 3).node()));
    RaftConsole console = RaftConsole.groups(server.vertx(), () -> nodes).build();
    visitor.opens(server.mount("shrinking", console));
    Locator place = visitor.at("#groups-place");
    visitor.at("#groups-search").fill("shard-1");
    visitor.page().reload();
    assertThat(place).hasText("1 to 50 of 100");

    visitor.at("#groups-next").click();
    assertThat(place).hasText("51 to 100 of 100");
    nodes.subList(0, 60).clear();
    assertThat(place).hasText("1 to 40 of 40");
  }

  @Test
  void a_table_keeps_its_filter_and_shrinks(Visitor visitor, PageServer server) {
    AtomicInteger size = new AtomicInteger(60);
    LocksTable locks =
        new LocksTable() {
          @Override
          public Future<Page> rows(Query query) {
            LocksTable now = new LocksTable().with("free", null);
            IntStream.range(0, size.get()).forEach(i -> now.with("orders/" + i, "worker-1"));
            return now.rows(query);
          }
        };
    RaftNode node = new PreviewGroup("healthy", 3).node();
    RaftConsole console = RaftConsole.builder(server.vertx(), node).table("Locks", locks).build();
    visitor.opens(server.mount("shrinking-table", console)).opensTab("Locks");
    Locator pager = visitor.at("#view-tables .pager");
    visitor.at("#filter-locks").fill("orders");
    leavesAndReturns(visitor);
    assertThat(visitor.at("#filter-locks")).hasValue("orders");

    visitor.at("[data-to=Next]").click();
    assertThat(pager).containsText("51 to 60 of 60");
    size.set(40);
    assertThat(pager).hasText("1 to 40 of 40");
  }

  @Test
  void a_node_that_still_leads_is_not_called_drained(Visitor visitor, PageServer server) {
    ScriptedHost host = new ScriptedHost(10);
    host.down.add("n3");
    List<DrainReport.Step> kept = List.of(new DrainReport.Step("solo", "n2", null, "no voter"));
    host.operations =
        List.of(new DrainReport(DrainReport.Kind.DRAIN, "n2", false, true, 1, 0, kept));
    visitor.expectsAnswer(409);
    visitor.opens(page(server, "host-drain", host));

    assertThat(visitor.at("#host-operations"))
        .containsText("Draining n2 is incomplete: n2 still leads 1 group");
    assertThat(visitor.at("main")).not().containsText("drained");
    visitor.choosesFromMenu("#host-nodes [data-key=n2]", "Safe to stop?");
    assertThat(visitor.at("#stop-body")).containsText("Not safe: stopping n2 endangers 4 of 6");
    visitor.page().keyboard().press("Escape");

    visitor.opensTab("Events").at("#host-events-search").fill("incomplete");
    leavesAndReturns(visitor);
    assertThat(visitor.at("#host-events li")).containsText("The drain of n2 is incomplete");
  }

  @Test
  void the_node_tables_cut_nothing_off_at_1280_pixels(Visitor visitor, PageServer server) {
    String name = "orders-service.europe-central-1b.replica-";
    visitor.sees(1280, 900, ColorScheme.LIGHT).opens(server.preview("degraded", 3, name));
    assertThat(visitor.at("#nodes")).containsText(name + "1");
    Assertions.assertThat((List<?>) visitor.at("#nodes").evaluate(CUT_OFF)).isEmpty();
    visitor.photographs("nodes-1280");

    visitor.opens(page(server, "host-1280", new ScriptedHost(10_000)));
    assertThat(visitor.at("#host-nodes tbody tr")).hasCount(5);
    Assertions.assertThat((List<?>) visitor.at("#host-nodes").evaluate(CUT_OFF)).isEmpty();
  }
}
