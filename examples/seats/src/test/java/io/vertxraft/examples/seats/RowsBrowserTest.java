package io.vertxraft.examples.seats;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.BrowserPrograms;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator browses and corrects rows, some with hostile text, in the console's tab Rows. */
@Tag("browser")
class RowsBrowserTest {
  record Note(String text, long id) {}

  record State(
      StateMap<String, Note> notes,
      @Index(of = "notes", by = "id", unique = true) StateIndex<String, Note> byId,
      @Index(of = "notes", by = "text") StateIndex<String, Note> byText,
      StateMap<String, List<Note>> books) {}

  record Put(String key, Note note) implements Write<Void> {}

  record Remove(String key) implements Write<Void> {}

  record Fill() implements Write<Void> {}

  record Enqueue(int tasks) implements Write<Void> {}

  record Get(String key) implements Query<Note> {}

  private static final String KEY = "<img src=x onerror=alert(1)>\"\\\u202e";
  private static final String TEXT = "</code><script>alert(2)</script>, {\n" + "w".repeat(300);

  /** JavaScript's numbers cannot hold it. */
  private static final long ID = 9007199254740993L;

  private static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .writeVoid("put", Put.class, (s, w, ctx) -> s.notes().put(w.key(), w.note()))
          .writeVoid("remove", Remove.class, (s, w, ctx) -> s.notes().remove(w.key()))
          .writeVoid(
              "fill",
              Fill.class,
              (s, w, ctx) -> {
                fill(s);
                ctx.schedule(Duration.ofDays(1), new Remove("<b>é\u202e"));
              })
          .query("get", Get.class, (s, q) -> s.notes().get(q.key()));

  private static Playwright playwright;
  private static Browser browser;

  private final Vertx vertx = Vertx.vertx();
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final List<String> urls = new CopyOnWriteArrayList<>();
  private final Page page = browser.newPage();
  private final Locator rows = page.locator("#rows-body tbody tr");
  private final Locator outcome = page.locator("#row-outcome");
  private final Locator notices = page.locator("#notice .strip");
  private final Locator position = page.locator("#rows .pager [role=status]");
  private RaftModel<State> model = MODEL;
  private RaftApp<State> app;

  private static void fill(State state) {
    List<Note> notes = IntStream.range(100, 160).mapToObj(i -> new Note("plain " + i, i)).toList();
    notes.forEach(note -> state.notes().put("note-" + note.id(), note));
    state.notes().put(KEY, new Note(TEXT, ID));
    state.books().put("long", notes);
  }

  @BeforeAll
  static void launch() {
    PlaywrightAssertions.setDefaultAssertionTimeout(Await.TIMEOUT_MS);
    playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(BrowserPrograms.playwrightEnvironment()));
    browser =
        playwright
            .chromium()
            .launch(
                new BrowserType.LaunchOptions()
                    .setExecutablePath(BrowserPrograms.chromium())
                    .setArgs(List.of("--no-sandbox", "--disable-gpu")));
  }

  @AfterAll
  static void quit() {
    playwright.close();
  }

  @AfterEach
  void close() {
    page.close();
    vertx.close().await();
    assertThat(problems).isEmpty();
    assertThat(urls).noneMatch(url -> url.contains("img") || url.contains("note"));
  }

  @Test
  void aRowIsFoundAndCorrectedOnlyAfterItsDifferenceIsConfirmed() {
    open();
    choose("notes");
    assertThat(rows).hasCount(50);
    page.click("#rows button:text('Next')");
    assertThat(rows).hasCount(11);
    search("<img");
    assertThat(rows).containsText("<img src=x onerror=alert(1)>\\\"\\\\\\u202e");
    assertThat(page.locator("#rows-body :is(img, script)")).hasCount(0);
    capture("rows-desktop");

    review("alert(2)", "alert(3)");
    assertThat(page.locator("#row-difference del")).containsText("<script>alert(2)");
    assertThat(page.locator("#row-difference ins")).containsText("<script>alert(3)");
    assertThat(note(KEY)).isEqualTo(new Note(TEXT, ID));
    confirm("Done");
    assertThat(note(KEY)).isEqualTo(new Note(TEXT.replace("alert(2)", "alert(3)"), ID));

    page.click("#row-leave");
    page.click("#rows button:text('Edit')");
    page.click("#row-remove");
    confirm("Done");
    assertThat(page.locator("#rows-body")).containsText("No row matches.");
    assertThat(note(KEY)).isNull();
  }

  @Test
  void aChoiceShowsItsRowsBesideTheListAndOnAPhone() {
    open();
    page.locator("#rows-containers button").first().press("ArrowDown");
    page.keyboard().press("Enter");
    assertThat(page.locator("#rows-head")).containsText("byId");
    assertThat(rows).hasCount(50);
    rows.last().scrollIntoViewIfNeeded();
    assertThat(page.locator("#rows-containers [aria-current]")).isInViewport();
    choose("notes");
    assertThat(rows.first()).isInViewport();

    page.setViewportSize(360, 480);
    page.evaluate("scrollTo(0, 0)");
    page.selectOption("#rows-name", "byText");
    assertThat(rows.first()).containsText("script");
    // The pager and the time bar cover the bottom of the window.
    page.waitForCondition(
        () -> rows.first().boundingBox().y + 30 < page.locator("#rows .pager").boundingBox().y);
    assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth")).isEqualTo(true);
    capture("rows-phone");
  }

  @Test
  void aChangeAtTheEndOfALongRowIsInView() {
    open();
    choose("books");
    review("plain 150", "changed");

    assertThat(page.locator("#row-difference :is(del, ins)")).hasCount(2);
    assertThat(page.locator("#row-difference ins")).isInViewport();
    capture("rows-difference");
  }

  @Test
  void anEditSurvivesAConflictAndKeepsTheOtherChange() {
    open();
    choose("notes");
    search("note-123");
    review("plain 123", "typed");

    app.apply(new Put("note-123", new Note("plain 123", 7))).await();
    confirm("the row has changed meanwhile");
    assertThat(page.locator("#row-conflict ins")).containsText("\"id\": 7");
    assertThat(page.locator("#row-difference ins")).containsText("typed");
    assertThat(note("note-123")).isEqualTo(new Note("plain 123", 7));

    app.apply(new Remove("note-123")).await();
    confirm("the row has been removed meanwhile");
    confirm("Done");
    assertThat(note("note-123")).isEqualTo(new Note("typed", 7));
  }

  @Test
  void aQueryRunsAtOnceAndAWriteOnlyAfterAConfirmation() {
    open();
    assertThat(page.locator("#call-tag option")).hasCount(5);
    assertThat(page.locator("#call-tag")).hasValue("");
    assertThat(page.locator("#call-run")).isDisabled();
    call("get", "{\"key\": \"note-123\"}");
    assertThat(page.locator("#call-reply")).containsText("\"id\": 123");

    call("remove", "{\"key\": \"note-123\"}");
    assertThat(page.locator("#write-json")).containsText("note-123");
    page.keyboard().press("Enter");
    assertThat(page.locator("#write")).isHidden();
    page.click("#call-run");
    // The second click of a double click on Run.
    page.dispatchEvent("#write-confirm", "click", Map.of("detail", 2));
    assertThat(page.locator("#write")).isVisible();
    assertThat(note("note-123")).isNotNull();

    page.click("#write-confirm");
    assertThat(page.locator("#call-reply")).containsText("Done");
    assertThat(note("note-123")).isNull();
  }

  @Test
  void rowsAndCallsStartFromEveryComponent() {
    open();
    choose("notes");
    page.click("#rows button:text('Add row')");
    page.fill("#row-key", "note-100");
    page.fill("#row-value", page.inputValue("#row-value").replace("\"\"", "\"new\""));
    page.click("#row-review");
    confirm("this row already exists");
    page.click("#row-back");
    page.fill("#row-key", "added");
    page.click("#row-review");
    confirm("Done");
    assertThat(note("added")).isEqualTo(new Note("new", 0));

    page.click("#row-leave");
    search("added");
    page.click("#rows button:text('Edit')");
    assertThat(page.inputValue("#row-value")).contains("\"id\": 0");
    page.click("#row-close");

    page.selectOption("#call-tag", "remove");
    assertThat(page.inputValue("#call-json")).contains("\"key\":");
  }

  @Test
  void anIndexShowsItsComponentsARangeAndItsDuplicates() {
    open();
    app.apply(new Put("copy", new Note("plain 130", 1))).await();
    Locator indexed = rows.locator(".derived");
    assertThat(page.locator("#rows-containers [data-name=byId]")).containsText("unique by id");

    choose("byId");
    page.selectOption("#rows-match", "range");
    page.fill("#rows-from", "110");
    page.fill("#rows-to", "112");
    page.press("#rows-to", "Enter");
    assertThat(indexed).hasText(new String[] {"110", "111"});

    choose("byText");
    assertThat(page.locator("#rows-head")).containsText("not unique");
    page.check("#rows-duplicates");
    assertThat(indexed).hasText(new String[] {"\"plain 130\"", "\"plain 130\""});
  }

  @Test
  void aTimerIsCancelledAfterAConfirmation() {
    open();
    choose("raft.timers");
    assertThat(rows).containsText("remove {\"key\":\"<b>é\\u202e\"}");
    assertThat(rows.locator(".due")).containsText(Pattern.compile("\\d\\d:\\d\\d.*, in 2[34] h"));
    assertThat(page.locator("#rows button:text('Add row')")).hasCount(0);

    page.click("#rows button:text('Cancel…')");
    assertThat(page.locator("#row-value")).isHidden();
    page.keyboard().press("Enter");
    assertThat(page.locator("#row")).isHidden();
    page.click("#rows button:text('Cancel…')");
    confirm("The timer is cancelled");
    assertThat(page.locator("#rows-body")).containsText("No rows.");
  }

  @Test
  void withoutPermissionToWriteOnlyBrowsingAndQueriesAreOffered() {
    open(new AppConsoleOptions().setRows(true).setRowsReadOnly(true));
    choose("raft.timers");
    assertThat(rows).hasCount(1);
    assertThat(rows.locator("button")).hasCount(0);
    choose("notes");
    assertThat(rows).hasCount(50);

    assertThat(page.locator("#rows [aria-haspopup]")).hasCount(0);
    assertThat(page.locator("#call-tag option")).hasText(new String[] {"Choose a call", "get"});
  }

  @Test
  void failedTasksAreRemovedAndRetriedOnlyAfterAConfirmation() {
    openFailedTasks();
    assertThat(rows).hasCount(50);
    assertThat(page.locator("#rows button:text-matches('Edit|Add row')")).hasCount(0);
    capture("tasks-desktop");

    assertThat(rows.first()).containsText(Pattern.compile("Failed.*since.*<img src=x"));
    String id = rows.nth(7).locator(".task-id").textContent();
    choose("raft.tasks");
    search(id);
    assertThat(rows).containsText(id);
    choose("raft.tasks.failed");
    assertThat(rows).hasCount(50);

    rows.first().getByText("Remove…").click();
    assertThat(page.locator("#task-json")).containsText("<script>");
    capture("tasks-dialog");
    page.click("#task-confirm");
    assertThat(page.locator("#task-outcome")).hasText("Done: Removed 1 task.");
    page.click("#task-leave");
    assertThat(page.locator("#rows-tags")).containsText("send: 601 tasks");

    page.fill("#rows-text", "send:" + id.substring(0, 8));
    page.press("#rows-text", "Enter");
    assertThat(page.locator("#rows-tags")).containsText("tasks match");
    page.click("#rows-tags button:text('Retry all…')");
    assertThat(page.locator("#task-confirm")).hasText("Retry 601 tasks");
    capture("tasks-count");
    page.click("#task-confirm");
    assertThat(page.locator("#task-outcome")).hasText("Done: Retried 601 tasks.");
    assertThat(page.locator("#rows-body")).containsText("No row matches.");
  }

  @Test
  @Tag("extended")
  void closingTheTaskDialogStopsAfterTheBatchAndReportsIt() {
    openFailedTasks();
    page.click("#rows-tags button:text('Remove all…')");
    Route batch = delay("remove-tasks", () -> page.click("#task-confirm"));
    assertThat(page.locator("#task-outcome")).containsText("Running: Removed 0 tasks so far");
    page.keyboard().press("Escape");
    batch.resume();

    assertThat(notices).containsText("Remove failed tasks of send. Stopped: Removed 500 tasks");
    assertThat(page.locator("#rows-tags")).containsText("send: 102 tasks");
  }

  @Test
  @Tag("extended")
  void aCallShowsOnlyItsOwnOutcome() {
    open();
    Locator reply = page.locator("#call-reply");
    call("remove", "{\"key\": \"note-100\"}");
    page.click("#write-confirm");
    assertThat(reply).containsText("Done");
    page.fill("#call-json", "{\"key\": \"note-102\"}");
    assertThat(reply).isHidden();
    page.click("#call-run");
    page.click("#write-confirm");
    assertThat(reply).containsText("Done");

    page.click("#call-run");
    Route second = delay("call", () -> page.click("#write-confirm"));
    assertThat(reply).hasText(Pattern.compile("^Running"));
    second.abort();
    assertThat(reply).hasText("Outcome unknown: the member cannot be reached");

    delay("call", () -> call("get", "{}")).abort();
    assertThat(reply).hasText("Failed: the member cannot be reached");

    call("remove", "{\"key\": \"note-101\"}");
    Route left = delay("call", () -> page.click("#write-confirm"));
    page.evaluate("location.hash = '#overview'");
    assertThat(reply).isHidden();
    left.resume();
    assertThat(notices).containsText("Run the write remove. Done");
  }

  @Test
  @Tag("extended")
  void anEditorThatWasLeftReportsItsOutcomeInANotice() {
    open();
    choose("notes");
    search("note-123");
    review("plain 123", "first");
    Route stored = delay("put", () -> page.click("#row-confirm"));
    assertThat(outcome).containsText("Running");
    page.keyboard().press("Escape");
    stored.resume();
    assertThat(notices).containsText("Store the row \"note-123\" of notes. Done");
    assertThat(rows).containsText("first");

    review("first", "second");
    Route refused = delay("put", () -> page.click("#row-confirm"));
    page.click("#row-back");
    app.apply(new Put("note-123", new Note("other", 123))).await();
    refused.resume();
    assertThat(notices.nth(1)).containsText("Refused: the row of notes has another value");
    assertThat(outcome).isHidden();
    assertThat(page.inputValue("#row-value")).contains("second");

    page.click("#row-review");
    delay("put", () -> page.click("#row-confirm")).abort();
    assertThat(outcome).containsText("Outcome unknown");
  }

  @Test
  @Tag("extended")
  void theTabShowsThatItLoadsAndRecoversFromAFailure() {
    open();
    assertThat(page.locator("#rows-browser")).isVisible();
    page.navigate("about:blank");
    Route first = delay("read", () -> page.navigate(app.consoleUrl() + "#rows/notes"));
    assertThat(page.locator("#rows-loading")).containsText("Loading the rows");

    page.route("**/rows/read", Route::abort);
    first.abort();
    assertThat(page.locator("#rows-problem")).containsText("the member cannot be reached");
    page.unrouteAll();
    assertThat(rows).hasCount(50);
    assertThat(page.locator("#rows-problem")).isHidden();
  }

  @Test
  @Tag("extended")
  void aDeniedReadIsNotRepeatedBecauseEachIsAudited() {
    page.clock().install();
    page.route("**/rows/read", route -> route.fulfill(new Route.FulfillOptions().setStatus(403)));
    open();
    assertThat(page.locator("#rows-problem")).containsText("403");

    page.clock().runFor(10_000);
    page.evaluate("fetch('api/v1/health').then(() => null)");
    assertThat(urls).filteredOn(url -> url.endsWith("rows/read")).hasSize(1);
  }

  @Test
  @Tag("extended")
  void theUrlKeepsTheContainerAndTheSearch() {
    open();
    choose("notes");
    page.selectOption("#rows-order", "reverse");
    page.fill("#rows-text", "note-12");
    page.press("#rows-text", "Enter");
    assertThat(position).hasText("1 to 10 of 10 matching");

    page.reload();
    assertThat(rows.first()).containsText("note-129");
    choose("books");
    assertThat(position).hasText("1 to 1 of 1");
    page.goBack();
    assertThat(rows.first()).containsText("note-129");
    assertThat(page.locator("#rows-text")).hasValue("note-12");
  }

  @Test
  @Tag("extended")
  void aPageFollowsItsListAsItShrinks() {
    open();
    choose("notes");
    page.click("#rows button:text('Next')");
    assertThat(position).hasText("51 to 61 of 61");

    remove(100, 110);
    assertThat(position).hasText("41 to 51 of 51");
    assertThat(page.locator("#rows-head")).containsText("51 rows");
    remove(149, 160);
    assertThat(position).hasText("1 to 40 of 40");
  }

  @Test
  @Tag("extended")
  void aRefreshMovesNoButtonUnderThePointerAndSubmitsNoDraft() {
    open();
    choose("notes");
    page.fill("#rows-text", "typing");
    rows.nth(2).getByText("Edit").hover();
    remove(100, 101);
    assertThat(page.locator("#rows-head")).containsText("60 rows");
    for (int i = 0; i < 2; i++) {
      page.waitForResponse(
          response ->
              response.url().endsWith("read") && response.request().postData().contains("notes"),
          () -> {});
    }
    assertThat(page.locator("#rows-text")).isFocused();
    assertThat(page.locator("#rows-text")).hasValue("typing");

    page.mouse().down();
    page.mouse().up();
    assertThat(page.locator("#row-key")).hasValue("\"note-101\"");
    assertThat(position).hasText("1 to 50 of 60");
  }

  /** Returns the next request of an operation, which waits until it is resumed or aborted. */
  private Route delay(String operation, Runnable send) {
    List<Route> held = new CopyOnWriteArrayList<>();
    page.route(
        "**/rows/" + operation,
        route -> {
          if (held.isEmpty()) {
            held.add(route);
          } else {
            route.resume();
          }
        });
    send.run();
    page.waitForCondition(() -> !held.isEmpty());
    return held.get(0);
  }

  private void remove(int fromId, int toId) {
    IntStream.range(fromId, toId).forEach(id -> app.apply(new Remove("note-" + id)).await());
  }

  private void openFailedTasks() {
    model =
        MODEL
            .task("send", Note.class)
            .writeVoid(
                "enqueue",
                Enqueue.class,
                (s, w, ctx) ->
                    IntStream.range(0, w.tasks())
                        .forEach(i -> ctx.enqueue(new Note("<script>alert(2)</script>", i))));
    open();
    AtomicBoolean isDown = new AtomicBoolean(true);
    app.worker(
        Note.class,
        new WorkerOptions().setAttemptsMax(1).setConcurrency(200),
        task ->
            isDown.get()
                ? Future.failedFuture("<img src=x onerror=alert(1)>")
                : Future.succeededFuture());
    app.apply(new Enqueue(602)).await();
    Await.until(
        () -> app.node().status().await().toJson().encode().contains("has 602 failed tasks"));
    isDown.set(false);
    page.reload();
    choose("raft.tasks.failed");
  }

  private void open() {
    open(new AppConsoleOptions().setRows(true));
  }

  private void open(AppConsoleOptions console) {
    RaftAppOptions options = new RaftAppOptions().setConsole(console);
    options
        .getRaft()
        .setNodeId("n1")
        .setBootstrap(Bootstrap.AUTO)
        .addMember(new Member("n1", "localhost", 1));
    app = new RaftApp<>(model, options, new MemoryStorage(), new LocalNetwork().transport());
    vertx.deployVerticle(app).await();
    app.apply(new Fill()).await();
    page.setDefaultTimeout(Await.TIMEOUT_MS);
    page.onPageError(problems::add);
    page.onDialog(dialog -> problems.add("a script has run"));
    page.onRequest(request -> urls.add(request.url()));
    page.navigate(app.consoleUrl() + "#rows");
  }

  private Note note(String key) {
    return app.read(new Get(key)).await();
  }

  private void choose(String container) {
    page.click("#rows-containers [data-name='" + container + "']");
  }

  /** Searches for the start of a key that only one row has. */
  private void search(String prefix) {
    page.fill("#rows-text", prefix);
    page.press("#rows-text", "Enter");
    assertThat(rows).hasCount(1);
  }

  private void review(String from, String to) {
    page.click("#rows button:text('Edit')");
    page.fill("#row-value", page.inputValue("#row-value").replace(from, to));
    page.click("#row-review");
  }

  private void confirm(String expectedOutcome) {
    page.click("#row-confirm");
    assertThat(outcome).isVisible();
    assertThat(outcome).containsText(expectedOutcome);
  }

  private void call(String tag, String json) {
    page.selectOption("#call-tag", tag);
    page.fill("#call-json", json);
    page.click("#call-run");
  }

  private void capture(String name) {
    page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", name + ".png")));
  }
}
