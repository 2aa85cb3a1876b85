package io.vertxraft.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.BoundingBox;
import io.vertx.core.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

@BrowserTest
class TourTest {
  @Test
  void five_steps_lead_from_a_leader_to_the_reasons_of_its_fall(
      Visitor visitor, PageServer server) {
    try (LiveGroup group =
        new LiveGroup(
            server,
            "tour",
            (request, action) -> Future.succeededFuture("ana"),
            LiveGroup.SLOW_MS)) {
      String leader = group.leader();
      visitor.opens(group.pageOfFollower());
      Locator tour = visitor.at("#tour");

      visitor.at("#tour-offer button").click();
      assertThat(tour).containsText(leader + " leads");
      assertThat(visitor.at("#tour-offer")).isHidden();
      next(tour);

      tour.getByText("Kill " + leader).click();
      assertThat(tour).containsText("took over");
      next(tour);

      cut(tour);
      assertThat(tour).containsText("the reverse direction still works");
      assertThat(visitor.at("#topology .link.silent .cross")).hasCount(1);
      next(tour);

      tour.getByText("Back to the kill").click();
      assertThat(visitor.at("#banner .meta")).containsText("Status at");
      assertThat(visitor.page().url()).contains("?at=");
      assertThat(visitor.at(".banner-state")).not().containsText("Healthy");
      next(tour);

      assertThat(visitor.at("#outages[data-toured]")).isVisible();
      tour.getByText("Restore the demo and go live").click();
      assertThat(tour).isHidden();
      assertThat(visitor.at(".banner-state")).hasText("Healthy");
      assertThat(visitor.opensTab("Admin").at("#audit")).containsText("kill member=" + leader);
    }
  }

  /** Each step covers nothing of what it speaks of. */
  private static void next(Locator tour) {
    tour.getByText("Next").click();
    BoundingBox card = tour.boundingBox();
    BoundingBox subject = tour.page().locator("[data-toured]").boundingBox();
    assertThat(card.y + card.height <= subject.y + 1 || subject.y + subject.height <= card.y + 1)
        .as("the tour's card from %s on, what it speaks of from %s on", card.y, subject.y)
        .isTrue();
  }

  /** If the page is served by the new leader, the tour has it hand over before. */
  private static void cut(Locator tour) {
    Locator button = tour.locator(".primary");
    assertThat(button).containsText(Pattern.compile("Cut|Transfer"));
    if (button.textContent().startsWith("Transfer")) {
      button.click();
      assertThat(button).containsText("Cut");
    }
    button.click();
  }
}
