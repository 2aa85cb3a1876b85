package io.vertxraft.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Route;
import io.vertx.core.Future;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupState;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.ScriptedHost;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("the page of a host with 10,000 groups")
@BrowserTest
class HostTest {
  private static final String ROWS = "#host-body tbody tr";
  private final ScriptedHost host = new ScriptedHost(10_000);

  private void open(Visitor visitor, PageServer server, String name) {
    host.set("g09995", GroupState.FAILED, "n1: <b>the state machine threw</b>");
    host.set("g04001", GroupState.NO_LEADER, "n2 and n3 cannot elect a leader");
    host.set("g00123", GroupState.DEGRADED, "n4 is down");
    host.down.add("n4");
    RaftConsole console =
        RaftConsole.builder(server.vertx(), host.host())
            .enableActions((request, action) -> Future.succeededFuture("ana"))
            .build();
    visitor.opens(server.mount(name, console));
    assertThat(visitor.at("#host-create button")).isEnabled();
  }

  @Test
  void onePageIsShownWorstFirstAndCanBeFilteredAndOpened(Visitor visitor, PageServer server) {
    open(visitor, server, "host-list");
    assertThat(visitor.at(ROWS)).hasCount(50);
    assertThat(visitor.at(ROWS).first()).containsText("<b>the state machine threw</b>");
    assertThat(visitor.at("#host-banner")).containsText("n4 is down; 1 group has a failed replica");
    assertThat(visitor.at(ROWS + "[data-key=g04001] a"))
        .hasAttribute("href", "http://n2.invalid/raft/groups/g04001/");
    Assertions.assertThat(visitor.at("#host *").count()).isLessThan(1_500);
    visitor.inspects("host");

    visitor.at("#host-next").click();
    assertThat(visitor.at("#host-place")).hasText("51 to 100 of 10,000");
    visitor.at("#host-states [data-state=ACTIVE]").click();
    assertThat(visitor.at("#host-place")).hasText("1 to 50 of 250");
    visitor.at("#host-states [data-key=all]").click();
    visitor.at("#host-search").fill("g07775");
    assertThat(visitor.at("#host-place")).hasText("1 to 1 of 1");
    visitor.at(ROWS + " a").click();
    assertThat(visitor.at("#group")).containsText("g07775");
    visitor.at("#groups-link").click();
    assertThat(visitor.at(ROWS)).hasCount(50);
  }

  @Test
  void aNodeThatStopsRespondingIsShownAsDisconnected(Visitor visitor, PageServer server) {
    visitor.page().clock().install();
    open(visitor, server, "host-silent");
    List<Route> held = visitor.holds("**/api/v1/nodes");

    visitor.page().clock().fastForward(11_000);
    assertThat(visitor.at("#host-banner")).containsText("Disconnected");
    assertThat(visitor.at("#host-create button")).isDisabled();

    visitor.releases(held);
    assertThat(visitor.at("#host-banner")).containsText("n4 is down");
  }

  @Test
  void theBannerNamesTheNextStepAndReadOnlyGroupsCanBeListed(Visitor visitor, PageServer server) {
    host.readOnly.addAll(List.of("g00007", "g00008"));
    open(visitor, server, "host-read-only");
    assertThat(visitor.at("#host-banner")).containsText("Next step: Start n4");
    assertThat(visitor.at("#host-banner")).containsText("2 of 10,000 groups can be read, but not");
    assertThat(visitor.at("#host-nodes [data-key=n4] > :nth-child(7)")).hasText("–");

    visitor.at("#host-states [data-state=READ_ONLY]").click();
    assertThat(visitor.at("#host-place")).hasText("1 to 2 of 2");
    visitor.photographs("host-read-only");
    visitor.at("#host-banner [data-action='read-only:off']").click();
    visitor.at("#action-confirm").click();

    assertThat(visitor.at("#action-outcome")).containsText("Done: all groups accept writes");
    Assertions.assertThat(host.changes).containsExactly("setReadOnly[false]");
  }

  @Test
  void aLostZoneAndItsPausedRepairAreShownAsSuch(Visitor visitor, PageServer server) {
    host.zones.putAll(Map.of("n1", "a", "n2", "b", "n3", "a", "n4", "c", "n5", "c"));
    host.down.add("n5");
    String reason = "the whole zone c is down, so nothing is repaired";
    List<DrainReport.Step> steps =
        List.of(
            new DrainReport.Step("g00001", "n4", null, reason),
            new DrainReport.Step("g00002", "n4", null, reason));
    List<DrainReport.Step> additions = List.of(new DrainReport.Step("g00005", null, "n2", null));
    host.operations =
        List.of(
            new DrainReport(DrainReport.Kind.REPAIR, "n4", false, false, 0, 2, steps),
            new DrainReport(DrainReport.Kind.REPAIR, "*", false, false, 3, 1, additions));
    open(visitor, server, "host-zones");

    assertThat(visitor.at("#host-banner")).containsText("zone c is down (n4 and n5)");
    assertThat(visitor.at("#host-operations .warning.change"))
        .containsText("n4 is paused: " + reason);
    assertThat(visitor.at("#host-operations progress")).hasCount(1);
    assertThat(visitor.at("#host-map h3"))
        .hasText(new String[] {"Zone c: down", "Zone a: 2 of 2 up", "Zone b: 1 of 1 up"});
    assertThat(visitor.at("#host-nodes tbody th"))
        .hasText(new String[] {"n4", "n5", "n1", "n3", "n2"});
    visitor.inspects("host-zones");

    visitor.at("#host-states [data-state=FRAGILE]").click();
    assertThat(visitor.at("#host-place")).hasText("1 to 50 of 6,000");
    assertThat(visitor.at(ROWS).last()).containsText("but depends on one zone");
    assertThat(visitor.at(ROWS + " .status.ok")).hasCount(0);
    visitor.inspects("host-fragile");

    visitor.opensTab("Operations");
    assertThat(visitor.at("#host-operation-list")).containsText("Adding missing replicas: 3 of 4");
    assertThat(visitor.at("#host-operation-list tbody tr").last()).containsText("new replica");
  }

  @Test
  void thePictureLeadsToTroubledAndBusyGroups(Visitor visitor, PageServer server) {
    host.busy.put("g00047", 100);
    open(visitor, server, "host-map");
    assertThat(visitor.at("#host-map .map-row").first()).containsText("n4 (down)");
    assertThat(visitor.at("#host-figures [data-key=nodes]")).containsText("4 of 5");
    assertThat(visitor.at("#host-nodes [data-key=n2]")).containsText("zone-n21.2.3");
    visitor.at("#host-runbook summary").click();
    assertThat(visitor.at("#host-runbook")).containsText("Start the nodes that are down");
    assertThat(visitor.at("#host-map [data-key=n3] [data-key=g00047]")).containsText("/s");
    visitor.photographs("host-map");

    visitor.at("#host-map [data-key=n2] [data-state=NO_LEADER]").click();
    assertThat(visitor.at(ROWS)).hasCount(1);
    assertThat(visitor.at(ROWS)).containsText("g04001");
    visitor.at("#host-map [data-key=n1] [data-key=g09995] a").click();
    assertThat(visitor.at("#group")).containsText("g09995");
  }

  @Test
  void aGroupIsDestroyedAndANodeDrainedWithTheKeyboard(Visitor visitor, PageServer server) {
    open(visitor, server, "host-actions");
    Keyboard keys = visitor.page().keyboard();
    assertThat(visitor.at(ROWS + " [tabindex='0']")).hasCount(2);
    visitor.at(ROWS + " a").first().focus();
    List.of("ArrowDown", "Tab", "Enter", "End", "Enter").forEach(keys::press);
    keys.type("g0400");
    assertThat(visitor.at("#action-outcome"))
        .containsText("the confirmation is not the group's id");
    assertThat(visitor.at("#action-confirm")).isDisabled();
    keys.type("1");
    assertThat(visitor.at("#action-confirm")).isEnabled();
    List.of("Tab", "Tab", "Tab", "Tab", "Enter").forEach(keys::press);
    assertThat(visitor.at("#action-outcome")).containsText("group g04001 was destroyed");
    keys.press("Escape");
    assertThat(visitor.at("#host-place")).hasText("1 to 50 of 9,999");

    visitor.at("#host-nodes [data-node=n2]").focus();
    List.of("Enter", "ArrowDown", "Enter").forEach(keys::press);
    assertThat(visitor.at("#action-outcome")).containsText("needs 1,999 leadership transfers");
    Assertions.assertThat(host.changes).containsExactly("destroyGroup[g04001]");
    visitor.photographs("host-drain-plan");
    visitor.at("#action-confirm").press("Enter");
    assertThat(visitor.at("#host-operations")).containsText("Draining n2: 500 of 2,499 transfers");
    keys.press("Escape");
    keys.press("5");
    assertThat(visitor.at("#host-operation-list")).containsText("Draining n2: 500 of 2,499");
    visitor.inspects("host-operations");
    keys.press("6");
    assertThat(visitor.at("#host-audit tbody tr")).hasCount(2);
    visitor.inspects("host-admin");
  }

  @Test
  void theTabsShowTrafficIncidentsAndEventsBelowTheBanner(Visitor visitor, PageServer server) {
    open(visitor, server, "host-tabs");
    assertThat(visitor.at("#host-figures [data-key=latency]")).containsText("1.5 ms / 9");
    assertThat(visitor.at("#host-figures [data-key=reads]"))
        .containsText(Pattern.compile("1\\d,\\d{3}"));

    visitor.opensTab("Metrics");
    assertThat(visitor.at("#host-charts [data-key=Leaders] .chart-key li")).hasCount(4);
    visitor.inspects("host-metrics");
    visitor.opensTab("Incidents");
    assertThat(visitor.at("#host-outages tbody tr")).containsText("n4 has been down");
    visitor.opensTab("Events");
    assertThat(visitor.at("#host-events li")).containsText("n4 is down or unreachable");
    assertThat(visitor.at("#host-banner")).isInViewport();
    visitor.inspects("host-events");
  }
}
