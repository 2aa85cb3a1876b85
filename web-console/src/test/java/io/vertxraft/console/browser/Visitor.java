package io.vertxraft.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A browser window that records every error and every request to another server. */
final class Visitor {
  /** Long for a slow machine; what is waited for is mostly there at once. */
  static final double PATIENCE_MS = Await.TIMEOUT_MS;

  /** Checks both themes at both widths, instead of one theme per width. */
  private static final boolean ALL_THEMES = Boolean.getBoolean("browser.allThemes");

  private static final String AXE = axe();
  private static final Path SCREENSHOTS = Path.of("target", "screenshots");

  private final String address;
  private final BrowserContext context;
  private final Page page;
  private final List<String> errors = new ArrayList<>();
  private final List<String> foreign = new ArrayList<>();
  private final List<String> tolerated = new ArrayList<>();

  Visitor(Browser browser, String address) {
    this.address = address;
    context = browser.newContext(new Browser.NewContextOptions().setViewportSize(1440, 900));
    context.setDefaultTimeout(PATIENCE_MS);
    context.onRequest(
        request -> {
          if (!request.url().startsWith(address + "/")) {
            foreign.add(request.url());
          }
        });
    page = context.newPage();
    page.onConsoleMessage(
        message -> {
          if (List.of("error", "warning").contains(message.type())) {
            errors.add(message.text());
          }
        });
    page.onPageError(errors::add);
    page.onDialog(dialog -> errors.add("dialog: " + dialog.message()));
  }

  Page page() {
    return page;
  }

  /** An answer with this status is part of the story; the browser reports it as an error. */
  void expectsAnswer(int status) {
    tolerated.add("the server responded with a status of " + status);
  }

  /** A request that the test aborts is part of the story. */
  void expectsLostConnection() {
    tolerated.add("net::ERR_FAILED");
  }

  /** Opens a page and waits for its first picture. */
  Visitor opens(String path) {
    page.navigate(address + path);
    page.waitForSelector("body:not(.waiting)");
    return this;
  }

  Visitor sees(int width, int height, ColorScheme scheme) {
    page.setViewportSize(width, height);
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
    // The page redraws in the next animation frame.
    page.evaluate(
        "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))");
    return this;
  }

  Visitor opensTab(String title) {
    at("#tabs a:has-text('" + title + "')").click();
    page.waitForSelector("#tabs a[aria-current]:has-text('" + title + "')");
    return this;
  }

  void choosesFromMenu(String row, String item) {
    at(row + " .more").click();
    at("[role=menuitem]:text-is('" + item + "')").click();
  }

  void assertNoSidewaysScrolling() {
    assertThat(page.evaluate("document.documentElement.scrollWidth"))
        .as("the width of the page")
        .isEqualTo(page.viewportSize().width);
  }

  /** Checks the page with axe on a phone and a desktop. Leaves the window at desktop size. */
  void inspects(String name) {
    for (int width : List.of(390, 1440)) {
      for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
        if (ALL_THEMES || (width == 390) == (scheme == ColorScheme.DARK)) {
          String label = name + "-" + width + "-" + scheme.name().toLowerCase(Locale.ROOT);
          sees(width, 900, scheme);
          if (ALL_THEMES) {
            photographs(label);
          }
          assertNoSidewaysScrolling();
          assertThat(barriers()).as(label).isEmpty();
        }
      }
    }
  }

  /** Leaves matching requests unanswered, as a paused server does, and waits for the first. */
  List<Route> holds(String glob) {
    List<Route> held = new ArrayList<>();
    page.route(glob, held::add);
    page.waitForCondition(() -> !held.isEmpty());
    return held;
  }

  void releases(List<Route> held) {
    List<Route> pending = List.copyOf(held);
    pending.forEach(Route::resume);
    page.unrouteAll();
  }

  Locator at(String selector) {
    return page.locator(selector);
  }

  /** Returns the violations of WCAG 2.2 A and AA that axe finds. */
  List<String> barriers() {
    if (Boolean.FALSE.equals(page.evaluate("'axe' in window"))) {
      page.evaluate(AXE);
    }
    Object found =
        page.evaluate(
            "async () => (await axe.run(document, {resultTypes: ['violations'], runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa',"
                + " 'wcag22aa']})).violations.flatMap((v) => v.nodes.map((n) => v.id + ' ' + n.target +"
                + " ': ' + n.failureSummary))");
    return ((List<?>) found).stream().map(String::valueOf).toList();
  }

  /** A picture for people, in the build's directory. */
  Path photographs(String name) {
    Path file = SCREENSHOTS.resolve(name + ".png");
    page.screenshot(new Page.ScreenshotOptions().setPath(file));
    return file;
  }

  /** Ends the visit; after a story that went well there is nothing to complain about. */
  void leave(boolean wentWell) {
    List<String> unexpected =
        errors.stream().filter(e -> tolerated.stream().noneMatch(e::contains)).toList();
    if (!wentWell) {
      System.err.println("errors in the page: " + errors);
      photographs("failed-" + System.nanoTime());
    }
    context.close();
    if (wentWell) {
      assertThat(unexpected).as("errors in the page").isEmpty();
      assertThat(foreign).as("requests to other places").isEmpty();
    }
  }

  private static String axe() {
    try (InputStream script = Visitor.class.getResourceAsStream("/axe.min.js")) {
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
