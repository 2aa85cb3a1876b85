package io.vertxraft.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.BoundingBox;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** The action dialog with responses that are late or lost. */
@BrowserTest
@Tag("extended")
class RequestsTest {
  private static final String DRY_RUN = "**/actions/*?dryRun=*";
  private static final String RUN = "**/actions/*?previewed=*";

  private LiveGroup group;
  private Page page;
  private Locator outcome;

  @BeforeEach
  void openAdminTab(Visitor visitor, PageServer server, TestInfo test) {
    String name = test.getTestMethod().orElseThrow().getName();
    group =
        new LiveGroup(
            server, name, (request, action) -> Future.succeededFuture("ana"), LiveGroup.QUICK_MS);
    page = visitor.opens(group.pageOf(group.leader()) + "#admin").page();
    outcome = page.locator("#action-outcome");
    visitor.expectsLostConnection();
    assertThat(page.locator(".banner-state")).hasText("Healthy");
  }

  @AfterEach
  void stop() {
    group.close();
  }

  @Test
  void a_late_outcome_is_a_notice_and_not_that_of_the_next_dialog() {
    List<Route> held = new ArrayList<>();
    page.route(RUN, held::add);
    page.click("[data-action='read-only:on']");
    page.click("#action-confirm");
    assertThat(outcome).containsText("Running");
    page.keyboard().press("Escape");
    page.click("[data-action=snapshot]");
    assertThat(outcome).containsText("Effect: ");
    page.waitForCondition(() -> !held.isEmpty());

    held.get(0).resume();

    assertThat(page.locator("#notice")).containsText("Enter read-only mode. Done: ");
    assertThat(outcome).containsText("saves a snapshot");
    assertThat(page.locator("#action-confirm")).isEnabled();
  }

  @Test
  void an_action_whose_response_is_lost_has_an_unknown_outcome() {
    page.route(
        RUN,
        route -> {
          route.fetch();
          route.abort();
        });
    page.click("[data-action='read-only:on']");
    page.click("#action-confirm");

    assertThat(outcome).containsText("Outcome unknown: the member cannot be reached");
    assertThat(page.locator("#banner")).containsText("Read-only mode");
  }

  @Test
  void a_preview_that_was_lost_is_repeated() {
    page.route(DRY_RUN, Route::abort);
    page.click("[data-action=snapshot]");
    assertThat(outcome).containsText("the member cannot be reached");
    assertThat(page.locator("#action-confirm")).isDisabled();

    page.unrouteAll();

    assertThat(outcome).containsText("Effect: ");
  }

  @Test
  void a_running_action_survives_a_lost_poll(Visitor visitor) {
    visitor.expectsAnswer(409);
    List<Route> lost = new ArrayList<>();
    page.route(
        "**/runs/*",
        route -> {
          lost.add(route);
          route.abort();
        },
        new Page.RouteOptions().setTimes(1));
    page.click("[data-action='member:add']");
    page.fill("#parameter-id", "n4");
    page.fill("#parameter-address", "127.0.0.1:7004");
    page.click("#action-confirm");
    page.waitForCondition(() -> !lost.isEmpty());
    page.click("#action-close");

    page.click("#change button");
    page.click("#action-confirm");

    assertThat(page.locator("#notice")).containsText("Add member. Aborted");
  }

  @Test
  void neither_a_drag_nor_a_stray_click_discards_an_edit() {
    page.click("[data-action='member:add']");
    page.fill("#parameter-id", "n4");
    BoundingBox field = page.locator("#parameter-id").boundingBox();

    page.mouse().move(field.x + 30, field.y + 5);
    page.mouse().down();
    page.mouse().move(2, 2);
    page.mouse().up();
    page.mouse().click(2, 2);

    assertThat(page.locator("#parameter-id")).isVisible();
    assertThat(page.locator("#parameter-id")).hasValue("n4");
  }
}
