package io.vertxraft.examples.seats;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.vertx.core.Vertx;
import io.vertxraft.Member;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.examples.harness.Await;
import io.vertxraft.examples.harness.BrowserPrograms;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator finds and corrects a row with hostile text in the console's tab Rows. */
@Tag("browser")
class RowsBrowserTest {
  record Note(String text, long id) {}

  record State(StateMap<String, Note> notes) {}

  record Put(String key, Note note) implements Write<Void> {}

  record Get(String key) implements Query<Note> {}

  private static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .writeVoid("put", Put.class, (s, w, ctx) -> s.notes().put(w.key(), w.note()))
          .query("get", Get.class, (s, q) -> s.notes().get(q.key()));

  private static final String KEY = "<img src=x onerror=alert(1)>\"\\\u202e";
  private static final String TEXT = "</code><script>alert(2)</script>, {\n" + "w".repeat(300);

  /** JavaScript's numbers cannot hold it. */
  private static final long ID = 9007199254740993L;

  private final Vertx vertx = Vertx.vertx();
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final List<String> urls = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void aRowIsFoundAndCorrectedOnlyAfterItsDifferenceIsConfirmed() {
    RaftAppOptions options = new RaftAppOptions().setConsole(new AppConsoleOptions().setRows(true));
    options.getRaft().setNodeId("n1").addMember(new Member("n1", "localhost", 1));
    RaftApp<State> app =
        new RaftApp<>(MODEL, options, new MemoryStorage(), new LocalNetwork().transport());
    vertx.deployVerticle(app).await();
    for (int i = 100; i < 160; i++) {
      app.apply(new Put("note-" + i, new Note("plain", i))).await();
    }
    app.apply(new Put(KEY, new Note(TEXT, ID))).await();

    PlaywrightAssertions.setDefaultAssertionTimeout(Await.TIMEOUT_MS);
    try (Playwright playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(BrowserPrograms.playwrightEnvironment()))) {
      Page page = open(playwright, app.consoleUrl() + "#rows");
      findTheRow(page);
      correctIt(page, app);
      callAndRemove(page, app);
    }
    assertThat(problems).isEmpty();
    assertThat(urls).noneMatch(url -> url.contains("img") || url.contains("note"));
  }

  private Page open(Playwright playwright, String url) {
    Page page =
        playwright
            .chromium()
            .launch(
                new BrowserType.LaunchOptions()
                    .setExecutablePath(BrowserPrograms.chromium())
                    .setArgs(List.of("--no-sandbox", "--disable-gpu")))
            .newPage();
    page.setDefaultTimeout(Await.TIMEOUT_MS);
    page.onPageError(problems::add);
    page.onDialog(dialog -> problems.add("a script has run"));
    page.onRequest(request -> urls.add(request.url()));
    page.navigate(url);
    return page;
  }

  private static void findTheRow(Page page) {
    Locator rows = page.locator("#rows-body tbody tr");
    page.click("#rows-containers button:text('notes')");
    assertThat(rows).hasCount(50);
    page.click("#rows button:text('Next')");
    assertThat(rows).hasCount(11);

    page.fill("#rows-text", "<img");
    page.press("#rows-text", "Enter");
    assertThat(rows).hasCount(1);
    assertThat(rows).containsText("<img src=x onerror=alert(1)>\\\"\\\\\\u202e");
    assertThat(page.locator("#rows-body :is(img, script)")).hasCount(0);
    capture(page, "rows-desktop");
    page.setViewportSize(360, 740);
    capture(page, "rows-phone");
    page.waitForCondition(
        () -> page.evaluate("document.documentElement.scrollWidth <= innerWidth").equals(true));
  }

  private static void correctIt(Page page, RaftApp<State> app) {
    review(page, "alert(2)", "alert(3)");
    assertThat(page.locator("#row-difference del")).containsText("<script>alert(2)");
    assertThat(page.locator("#row-difference ins")).containsText("<script>alert(3)");
    assertThat(app.read(new Get(KEY)).await()).isEqualTo(new Note(TEXT, ID));
    capture(page, "rows-difference");

    app.apply(new Put(KEY, new Note(TEXT + "!", ID))).await();
    page.click("#row-confirm");
    assertThat(page.locator("#row-outcome")).containsText("Refused: the row of notes has another");
    page.click("#row-close");
    assertThat(page.locator("#rows-body")).containsText("w!");

    review(page, "alert(2)", "alert(3)");
    page.click("#row-confirm");
    assertThat(page.locator("#row-outcome")).containsText("Done");
    page.click("#row-close");
    assertThat(app.read(new Get(KEY)).await())
        .isEqualTo(new Note(TEXT.replace("alert(2)", "alert(3)") + "!", ID));
  }

  private static void capture(Page page, String name) {
    page.screenshot(
        new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of("target", name + ".png")));
  }

  private static void review(Page page, String from, String to) {
    page.click("#rows button:text('Edit')");
    page.fill("#row-value", page.inputValue("#row-value").replace(from, to));
    page.click("#row-review");
  }

  private static void callAndRemove(Page page, RaftApp<State> app) {
    page.selectOption("#call-tag", "get");
    page.fill("#call-json", "{\"key\": \"note-123\"}");
    page.click("#call-run");
    assertThat(page.locator("#call-reply")).containsText("\"id\": 123");

    page.click("#rows button:text('Edit')");
    page.click("#row-remove");
    page.click("#row-confirm");
    assertThat(page.locator("#rows-body")).containsText("No rows.");
    assertThat(app.read(new Get(KEY)).await()).isNull();
  }
}
