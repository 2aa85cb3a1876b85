package io.vertxraft.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import io.vertxraft.console.AccessControl;
import io.vertxraft.console.AccessControlOptions;
import io.vertxraft.console.LocksTable;
import io.vertxraft.console.PreviewGroup;
import io.vertxraft.console.RaftConsole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first screen in each state of a group. The real console judges scripted reports. */
@BrowserTest
class StatesTest {
  private static final String TOKEN = "0123456789abcdef0123";

  private static void assertFitsTheWindow(Visitor visitor) {
    assertThat(visitor.page().evaluate("document.documentElement.scrollHeight"))
        .as("the height of the first screen")
        .isEqualTo(900);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          healthy   | 5 | Healthy     | #figures  | 5 of 5
          degraded  | 5 | Degraded    | .next     | Start n3 at 10.0.0.3:7000
          noleader  | 3 | Quorum lost | .headline | connection refused
          election  | 3 | Electing    | #nodes    | Pre-candidate
          adding    | 5 | Healthy     | #change   | Adding n5 (learner): catching up, 62 %
          learner   | 5 | Healthy     | #figures  | 4 of 4 + 1 learner
          readonly  | 3 | Healthy     | #banner   | Read-only mode
          removed   | 3 | Removed     | .headline | was removed
          open      | 5 | Healthy     | #warnings | accepts requests without credentials
          """)
  void each_state_is_named_fits_the_window_and_is_accessible(
      String scenario,
      int members,
      String title,
      String place,
      String text,
      Visitor visitor,
      PageServer server) {
    visitor.opens(server.preview(scenario, members));

    assertThat(visitor.at(".banner-state")).containsText(title);
    assertThat(visitor.at(place)).containsText(text);
    assertThat(visitor.at("#nodes tbody tr")).hasCount(members);
    assertFitsTheWindow(visitor);
    visitor.inspects(scenario);
  }

  @Test
  void a_dead_node_is_the_first_row_has_one_alert_and_leads_to_its_runbook(
      Visitor visitor, PageServer server) {
    visitor.opens(server.preview("degraded", 5));

    Locator first = visitor.at("#nodes tbody tr").first();
    assertThat(first).hasClass("critical down");
    assertThat(first).containsText(Pattern.compile("n3Down .*10\\.0\\.0\\.3:7000–––"));
    assertThat(visitor.at("#topology .node.down")).hasCount(1);
    Locator alert = visitor.at(".alert:has(summary:has-text('n3'))");
    assertThat(alert).hasCount(1);
    alert.locator("summary").click();
    assertThat(alert.locator(".evidence")).isVisible();

    visitor.at("#banner a:text('Runbook')").click();
    assertThat(visitor.at("#view-runbook h2")).containsText("A node is down");
    assertThat(visitor.barriers()).isEmpty();
  }

  @Test
  void a_managed_state_shows_its_containers_live(Visitor visitor, PageServer server) {
    visitor.opens(server.preview("managed", 3)).opensTab("Metrics");

    assertThat(visitor.at("#containers [data-key=stock]")).hasText("stock1,20048 KiB");
    assertThat(visitor.at("#containers")).containsText("Reported by n2");
    Locator orders = visitor.at("#containers [data-key=orders]");
    assertThat(orders).not().hasText(orders.textContent());
    visitor.inspects("managed");

    visitor.opensTab("Overview").at("#nodes [data-key=n1] .node-name button").click();
    assertThat(visitor.at(".report [data-key=stock]")).containsText("1,200");
    visitor.at(".report-tabs [data-member=n3]").click();
    assertThat(visitor.at(".report")).not().containsText("Application state");
  }

  @Test
  void other_state_machines_show_no_containers(Visitor visitor, PageServer server) {
    visitor.opens(server.preview("healthy", 3)).opensTab("Metrics");

    assertThat(visitor.at("#writes-body")).not().isEmpty();
    assertThat(visitor.at("#containers")).isHidden();
  }

  @Test
  void scarce_resources_are_amber_or_red(Visitor visitor, PageServer server) {
    visitor.opens(server.preview("resources", 5));

    assertThat(visitor.at("#nodes [data-key=n1] .level.warning")).containsText("85 %");
    assertThat(visitor.at("#nodes [data-key=n3] .level.critical")).containsText("5.0 GiB");
    assertThat(visitor.at("#nodes .level")).hasCount(2);
    assertThat(visitor.at("#alerts-title")).hasText("Alerts (2)");
    visitor.inspects("resources");
  }

  @Test
  void a_disconnected_page_shows_it_and_links_to_the_other_consoles(
      Visitor visitor, PageServer server) {
    PageServer.Mount mount = server.mountPreview("leaving", "healthy", 3, 250);
    visitor.opens(mount.path() + "#admin");
    visitor.at("#what-if [data-member=n3]").click();
    assertThat(visitor.at("#what-if .verdict")).hasClass("verdict ok");

    visitor.expectsAnswer(503);
    mount.close();

    assertThat(visitor.at(".headline")).containsText("No connection to n1 for");
    assertThat(visitor.at("#banner")).containsText("the console of node n1 is closed");
    assertThat(visitor.at("#link")).hasText("Disconnected");
    assertThat(visitor.at("#what-if .verdict")).hasText("This check needs the live state.");
    assertThat(visitor.at(".consoles a")).hasText(new String[] {"n2", "n3"});
    assertThat(visitor.at(".consoles a").first())
        .hasAttribute("href", "http://127.0.0.1:8082/raft/");
    visitor.opensTab("Overview").inspects("disconnected");
    visitor.page().keyboard().press("ArrowLeft");
    assertThat(visitor.at("#banner .meta")).containsText("Status at");
  }

  @Test
  void a_user_without_the_admin_role_is_named_and_gets_no_actions(
      Visitor visitor, PageServer server, @TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("users"), "ben monitor token:" + TOKEN);
    AccessControl access =
        PageServer.await(
            AccessControl.create(
                server.vertx(), new AccessControlOptions().setCredentialsFile(file.toString())));
    try {
      RaftConsole console =
          RaftConsole.builder(server.vertx(), new PreviewGroup("healthy", 3).node())
              .accessControl(access)
              .enableActions(access)
              .table("Coordination", new LocksTable())
              .build();
      visitor.page().setExtraHTTPHeaders(Map.of("Authorization", "Bearer " + TOKEN));
      visitor.opens(server.mount("monitor", console));

      assertThat(visitor.at("#user")).containsText("benmonitor");
      visitor.at("#nodes [data-key=n3] .more").click();
      assertThat(visitor.at("[role=menuitem]"))
          .hasText(new String[] {"Show details", "Safe to stop?", "Open console"});
      visitor.page().keyboard().press("Escape");

      visitor.opensTab("Admin");
      assertThat(visitor.at("#admin-note")).containsText("need the role admin");
      assertThat(visitor.at("[data-action], #save, #audit:visible")).hasCount(0);
      visitor.inspects("monitor");

      visitor.expectsAnswer(401);
      // The page may reopen its stream at the closed console before it learns of the rejection.
      visitor.expectsAnswer(503);
      // The stream ends, and the request that asks why is rejected.
      visitor
          .page()
          .route(
              "**/capabilities", route -> route.fulfill(new Route.FulfillOptions().setStatus(401)));
      PageServer.await(console.close());
      assertThat(visitor.at(".banner-state")).hasText("Signed out");
    } finally {
      access.close();
    }
  }

  @Test
  void reports_of_members_are_shown_as_text(Visitor visitor, PageServer server) {
    String markup = "<img src=x onerror=document.title='hacked'>";
    Locator injected = visitor.at("body img, body b[onmouseover], body script");
    visitor.opens(server.preview("hostile", 3));

    assertThat(visitor.at("#alerts")).containsText("<img src=x onerror=alert(1)>");
    assertThat(visitor.at("#warnings")).containsText(markup);
    visitor.at("#nodes [data-key=n3] .link").click();
    assertThat(visitor.at("#member-body")).containsText(markup);
    visitor.page().keyboard().press("Escape");
    visitor.opensTab("Replication");
    assertThat(visitor.at("#rulers")).containsText(markup);
    visitor.opensTab("Events");
    assertThat(visitor.at("#events")).containsText("<b onmouseover=alert(1)>cause</b>");

    assertThat(injected).hasCount(0);
    assertThat(visitor.page().title()).doesNotContain("hacked");
  }
}
