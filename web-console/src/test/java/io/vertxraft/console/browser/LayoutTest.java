package io.vertxraft.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@BrowserTest
class LayoutTest {
  /** With a member's number, the longest allowed id. */
  private static final String LONG =
      "orders-service.europe-central-1b.production.replica-set.member-";

  /** Sums the layout shifts, and marks the body after 20 frames. */
  private static final String COUNT_SHIFTS =
      """
      window.shifted = 0;
      new PerformanceObserver((list) => list.getEntries().forEach((entry) => {
        window.shifted += entry.value;
      })).observe({type: 'layout-shift', buffered: true});
      addEventListener('DOMContentLoaded', () => {
        let frames = 0;
        new MutationObserver(() => { frames += 1; document.body.dataset.watched = String(frames >= 20); })
          .observe(document.getElementById('slider'), {attributeFilter: ['max']});
      });
      """;

  /** Labels that leave a graph, and names that overlap. */
  private static final String MISPLACED =
      """
      (graph) => {
        const box = (element) => element.getBoundingClientRect();
        const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
        const names = [...graph.querySelectorAll('.name')];
        return [
          ...[...graph.querySelectorAll('text')]
            .filter((text) => box(text).left < box(graph).left - 1 || box(text).right > box(graph).right + 1)
            .map((text) => `clipped: ${text.textContent}`),
          ...names.flatMap((a, i) => names.slice(i + 1).filter((b) => meet(box(a), box(b)))
            .map((b) => `${a.textContent} overlaps ${b.textContent}`)),
        ];
      }
      """;

  @ParameterizedTest
  @ValueSource(ints = {390, 1440})
  void the_page_does_not_shift_while_it_opens_and_numbers_change(
      int width, Visitor visitor, PageServer server) {
    PageServer.Mount mount = server.mountPreview("fast" + width, "healthy", 3, 100);
    visitor.page().addInitScript(COUNT_SHIFTS);
    visitor.sees(width, 900, ColorScheme.LIGHT).opens(mount.path());

    assertThat(visitor.at("body")).hasAttribute("data-watched", "true");
    assertThat(((Number) visitor.page().evaluate("window.shifted")).doubleValue()).isLessThan(0.05);
    visitor.expectsAnswer(503);
    mount.close();
  }

  @ParameterizedTest
  @CsvSource({"healthy, 9", "oneway, 5", "oneway, 3"})
  void ids_of_64_characters_fit_from_a_phone_to_a_wide_screen(
      String scenario, int members, Visitor visitor, PageServer server) {
    visitor.opens(server.preview(scenario, members, LONG));

    for (String tab : List.of("Overview", "Replication")) {
      visitor.opensTab(tab);
      for (int width : List.of(360, 1024, 2200, 1440)) {
        visitor.sees(width, 900, ColorScheme.LIGHT).assertNoSidewaysScrolling();
        for (Locator graph : visitor.at("svg.graph:visible").all()) {
          assertThat(graph.locator(".name").first()).containsText("…-1");
          assertThat((List<?>) graph.evaluate(MISPLACED)).as("%s at %d", tab, width).isEmpty();
        }
      }
    }
    visitor.at("#graph .node").first().press("Enter");
    assertThat(visitor.at("#member-title")).hasText(LONG + "1");
  }

  @Test
  void a_member_that_never_started_is_shown_with_its_error(Visitor visitor, PageServer server) {
    visitor.opens(server.preview("absent", 5));

    assertThat(visitor.at("#nodes [data-key=n5]")).containsText("Never connected");
    visitor.at("#nodes [data-key=n5] .node-address").click();
    assertThat(visitor.at("#member-body")).containsText("nothing listens at 10.0.0.5:7000");
  }
}
