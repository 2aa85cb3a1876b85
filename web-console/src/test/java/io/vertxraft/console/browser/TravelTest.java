package io.vertxraft.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route.FulfillOptions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The frames that the time bar selects, and the order of events. Times are seconds, and the recent
 * frames begin at 900.
 */
@BrowserTest
@Tag("extended")
class TravelTest {
  /**
   * Runs commands, and returns the time of the frame after each. There was an outage from 100.5 to
   * 103.5, after which a member stayed down until 902, and another from 904.5 to 906.5. The group
   * is degraded again at 920.
   */
  private static final String TRAVEL =
      """
      async (commands) => {
        const load = (name) => import(document.querySelector(`link[href$='/${name}.js']`).href);
        const [{ Timeline }, { Travel }] = await Promise.all([load('timeline'), load('travel')]);
        const timeline = new Timeline();
        const healths = 'DEGRADED DEGRADED HEALTHY HEALTHY HEALTHY NO_LEADER NO_LEADER DEGRADED DEGRADED'.split(' ');
        healths.forEach((health, i) => timeline.add({ timeMs: (900 + i) * 1000, health, members: [], banner: {} }));
        [[919000, 'HEALTHY'], [920000, 'DEGRADED'], [921000, 'HEALTHY']]
          .forEach(([timeMs, health]) => timeline.add({ timeMs, health, members: [], banner: {} }));
        timeline.outages = [{ fromMs: 904500, durationMs: 2000 }, { fromMs: 100500, durationMs: 3000 }];
        const all = [100, 101, 102, 103, 104].map((second) => second * 1000).concat(timeline.moments);
        const travel = new Travel(timeline, async (at) => {
          const i = all.findLastIndex((timeMs) => timeMs <= at);
          return { frame: { timeMs: all[i] }, previousMs: all[i - 1], nextMs: all[i + 1] };
        }, () => {});
        const run = { incident: () => travel.trouble(), back: () => travel.step(-1), on: () => travel.step(1), event: () => travel.goAfter(100500) };
        const seen = [];
        for (const command of commands.split(' ')) {
          run[command]();
          await new Promise((resolve) => setTimeout(resolve));
          seen.push(travel.frame.timeMs / 1000);
        }
        return seen.join(' ');
      }
      """;

  private static Object frames(Visitor visitor, PageServer server, String commands) {
    return visitor.opens(server.preview("healthy", 3)).page().evaluate(TRAVEL, commands);
  }

  @Test
  void the_last_incident_is_a_moment_inside_each_outage(Visitor visitor, PageServer server) {
    assertThat(frames(visitor, server, "incident incident incident")).isEqualTo("906 103 906");
  }

  @Test
  void late_events_are_listed_at_their_time_and_a_full_list_names_its_limit(
      Visitor visitor, PageServer server) {
    String history =
        """
        {"eventsMax": 2, "events": [
          {"sequence": 901, "timeMs": 2000, "nodeId": "newer", "type": "STARTED"},
          {"sequence": 902, "timeMs": 1000, "nodeId": "older", "type": "STARTED"}]}
        """;
    visitor
        .page()
        .route(
            "**/api/v1/history",
            route ->
                route.fulfill(
                    new FulfillOptions().setContentType("application/json").setBody(history)));

    Locator events =
        visitor.opens(server.preview("healthy", 3)).opensTab("Events").at("#events-body");

    PlaywrightAssertions.assertThat(events)
        .containsText(
            Pattern.compile("newer started.*older started.*not searched \\(eventsMax=2\\)"));
  }

  @Test
  void an_old_incident_can_be_stepped_through(Visitor visitor, PageServer server) {
    assertThat(frames(visitor, server, "event back back on on on on on on back back"))
        .isEqualTo("101 100 100 101 102 103 104 900 901 900 104");
  }
}
