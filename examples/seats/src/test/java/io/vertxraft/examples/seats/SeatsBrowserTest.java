package io.vertxraft.examples.seats;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.BrowserPrograms;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two buyers compete for the same seats in Chromium, while the leader's process is killed. */
@Tag("browser")
class SeatsBrowserTest {
  private static final int CONTESTED = 24;
  private static final double PATIENCE_MS = Await.TIMEOUT_MS;

  /**
   * Clicks each of the first seats until it is sold, to whomever. That includes a held seat,
   * because a plan that arrives after a reconnect may predate the page's own hold.
   */
  private static final String BUY_ALL =
      """
      count => [...document.querySelectorAll('#seats button')].slice(0, count).forEach((button, i) => {
        const click = () => {
          if (['sold', 'your seat'].includes(button.dataset.state)) return;
          button.click();
          setTimeout(click, 400);
        };
        setTimeout(click, 150 * i + 100 * Math.random());
      })
      """;

  private final List<String> output = new CopyOnWriteArrayList<>();
  private final List<String> pageErrors = new CopyOnWriteArrayList<>();
  private final List<Integer> ports = FreePorts.find(3);

  @Test
  void noSeatIsSoldTwiceAndHoldsExpireWhileTheLeaderIsKilled(@TempDir Path directory)
      throws IOException {
    PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MS);
    try (LocalCluster cluster = SeatsMain.cluster(directory, ports, output::add).startAll();
        Playwright playwright =
            Playwright.create(
                new Playwright.CreateOptions().setEnv(BrowserPrograms.playwrightEnvironment()))) {
      Browser browser =
          playwright
              .chromium()
              .launch(
                  new BrowserType.LaunchOptions()
                      .setExecutablePath(BrowserPrograms.chromium())
                      .setArgs(List.of("--no-sandbox", "--disable-gpu")));
      Page ada = newPage(browser);
      Page bob = newPage(browser);
      ada.waitForCondition(() -> lines("serves").size() == 3 && !lines("leads").isEmpty());
      String leader = leader();
      open(ada, leader);
      open(bob, leader.equals("n1") ? "n2" : "n1");

      seat(ada, "H12").click();
      assertThat(seat(ada, "H12")).hasAttribute("data-state", "your hold");
      assertThat(seat(bob, "H12")).hasAttribute("data-state", "held");

      ada.evaluate(BUY_ALL, CONTESTED);
      bob.evaluate(BUY_ALL, CONTESTED);
      bob.waitForCondition(() -> sold(bob).count() >= 3);
      cluster.kill(leader());
      assertThat(sold(ada)).hasCount(CONTESTED);
      assertThat(sold(bob)).hasCount(CONTESTED);
      assertEachSeatHasOneOwnerAndOneTicket(ada, bob);

      assertThat(seat(bob, "H12")).hasAttribute("data-state", "free");
      assertThat(seat(ada, "H12")).hasAttribute("data-state", "free");
      assertThat(ada.locator("#connection")).containsText("Connected");
      ada.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/seats.png")));
      assertThat(pageErrors).isEmpty();
    }
  }

  private void assertEachSeatHasOneOwnerAndOneTicket(Page ada, Page bob) {
    ada.waitForCondition(
        () -> owned(ada, bob).size() >= CONTESTED && tickets().size() >= CONTESTED);
    assertThat(owned(ada, bob)).doesNotHaveDuplicates().hasSize(CONTESTED);
    assertThat(tickets().stream().map(line -> line.substring(line.indexOf("seat ") + 5)))
        .containsExactlyInAnyOrderElementsOf(owned(ada, bob));
    assertThat(lines("sent ticket").stream().map(line -> line.substring(0, 2)).distinct())
        .contains(leader());
  }

  private static List<String> owned(Page ada, Page bob) {
    List<String> seats =
        new ArrayList<>(ada.locator("button[data-state='your seat']").allTextContents());
    seats.addAll(bob.locator("button[data-state='your seat']").allTextContents());
    return seats;
  }

  /** A ticket may be sent by two leaders, but then identically. */
  private List<String> tickets() {
    return lines("sent ticket").stream()
        .map(line -> line.substring(line.indexOf('|')))
        .distinct()
        .toList();
  }

  private List<String> lines(String start) {
    return output.stream().filter(line -> line.contains("| " + start)).toList();
  }

  private String leader() {
    List<String> leads = lines("leads");
    return leads.get(leads.size() - 1).substring(0, 2);
  }

  private Page newPage(Browser browser) {
    Page page = browser.newContext().newPage();
    page.setDefaultTimeout(PATIENCE_MS);
    page.onPageError(pageErrors::add);
    return page;
  }

  private void open(Page page, String id) {
    page.navigate("http://127.0.0.1:" + ports.get(SeatsMain.IDS.indexOf(id)) + "/");
    assertThat(page.locator("#connection")).hasText("Connected to " + id + ".");
  }

  private static Locator seat(Page page, String name) {
    return page.locator("button[aria-label^='" + name + ",']");
  }

  private static Locator sold(Page page) {
    return page.locator("button[data-state='sold'], button[data-state='your seat']");
  }
}
